import assert from "node:assert/strict";
import { controllerRules, zerotierRules } from "./rules.ts";

describe("flow rules of ZeroTier", () => {
  it("let connections begin to the ports that a site offers alone", () => {
    const sites = [
      { site: "home", addresses: { "pi-1": "10.147.17.11", "pi-2": "10.147.17.12" } },
      { site: "shed", addresses: {} },
    ];
    const reach = [
      { at: "home", port: 30010, service: "minio" },
      { at: "shed", port: 30010, service: "minio" },
    ];
    assert.deepEqual(zerotierRules(sites, reach).split("\n"), [
      "drop not ethertype ipv4 and not ethertype arp;",
      "accept ethertype arp;",
      "accept ipprotocol icmp4;",
      "# minio of home",
      "accept ipprotocol tcp and ipdest 10.147.17.11/32 and dport 30010;",
      "accept ipprotocol tcp and ipdest 10.147.17.12/32 and dport 30010;",
      "drop chr tcp_syn and not chr tcp_ack;",
      "accept ipprotocol tcp;",
      "drop;",
      "",
    ]);
  });

  it("let only IPv6 pass where the overlay's addresses are IPv6", () => {
    const sites = [{ site: "home", addresses: { "pi-1": "fd00:17::11" } }];
    const reach = [{ at: "home", port: 30010, service: "minio" }];
    assert.deepEqual(zerotierRules(sites, reach).split("\n").slice(0, 4), [
      "drop not ethertype ipv6;",
      "accept ipprotocol icmp6;",
      "# minio of home",
      "accept ipprotocol tcp and ipdest fd00:17::11/128 and dport 30010;",
    ]);
    // Printed by rule-compiler/cli.js of ZeroTierOne 36b4659f for that text.
    assert.deepEqual(controllerRules(sites, reach).slice(0, 6), [
      { type: "MATCH_ETHERTYPE", not: true, or: false, etherType: 34525 },
      { type: "ACTION_DROP" },
      { type: "MATCH_IP_PROTOCOL", not: false, or: false, ipProtocol: 58 },
      { type: "ACTION_ACCEPT" },
      { type: "MATCH_IP_PROTOCOL", not: false, or: false, ipProtocol: 6 },
      { type: "MATCH_IPV6_DEST", not: false, or: false, ip: "fd00:17::11/128" },
    ]);
  });

  it("are kept by a controller as ZeroTier's own compiler makes them of that text", () => {
    const sites = [{ site: "home", addresses: { "pi-1": "10.147.17.11" } }];
    // Printed by rule-compiler/cli.js of ZeroTierOne 36b4659f for what `zerotierRules` gives here.
    const compiled = `
      {"type":"MATCH_ETHERTYPE","not":true,"or":false,"etherType":2048}
      {"type":"MATCH_ETHERTYPE","not":true,"or":false,"etherType":2054}
      {"type":"ACTION_DROP"}
      {"type":"MATCH_ETHERTYPE","not":false,"or":false,"etherType":2054}
      {"type":"ACTION_ACCEPT"}
      {"type":"MATCH_IP_PROTOCOL","not":false,"or":false,"ipProtocol":1}
      {"type":"ACTION_ACCEPT"}
      {"type":"MATCH_IP_PROTOCOL","not":false,"or":false,"ipProtocol":6}
      {"type":"MATCH_IPV4_DEST","not":false,"or":false,"ip":"10.147.17.11/32"}
      {"type":"MATCH_IP_DEST_PORT_RANGE","not":false,"or":false,"start":30010,"end":30010}
      {"type":"ACTION_ACCEPT"}
      {"type":"MATCH_CHARACTERISTICS","not":false,"or":false,"mask":"0000000000000002"}
      {"type":"MATCH_CHARACTERISTICS","not":true,"or":false,"mask":"0000000000000010"}
      {"type":"ACTION_DROP"}
      {"type":"MATCH_IP_PROTOCOL","not":false,"or":false,"ipProtocol":6}
      {"type":"ACTION_ACCEPT"}
      {"type":"ACTION_DROP"}`;
    const expected = compiled
      .trim()
      .split("\n")
      .map((line): unknown => JSON.parse(line));
    assert.deepEqual(controllerRules(sites, [{ at: "home", port: 30010, service: "minio" }]), expected);
  });
});
