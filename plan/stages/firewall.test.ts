import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import * as fc from "fast-check";
import { cidrRange, contains, type Node } from "@isthmus/core";
import type { FirewallPlan } from "@isthmus/firewall";
import { k3sSettings } from "@isthmus/k3s";
import { sampleModel } from "../../config/testing.ts";
import { catalogue } from "../catalogue.ts";
import { planFleet } from "../fleet.ts";
import { madeUpPlan } from "../testing.ts";
import { planFirewall } from "./firewall.ts";

const overlay = { provider: "zerotier", cidr: "10.147.17.0/24" } as const;
const network = "10.0.20.0/24";

const anyFleet = fc.record({
  roles: fc.array(fc.constantFrom("server", "agent"), { minLength: 1, maxLength: 6 }),
  port: fc.constantFrom(22, 22, 2222, 6443, 30010),
  management: fc.constantFrom(
    "site" as const,
    "overlay" as const,
    ["overlay" as const, "192.168.7.0/24"],
    ["10.0.0.0/8", "10.0.20.0/24"],
  ),
  open: fc.uniqueArray(fc.constantFrom("22/tcp", "445/tcp", "53/udp", "10250/tcp")),
  flannel: fc.constantFrom("vxlan", "host-gw", "wireguard-native", "none"),
  hostPorts: fc.uniqueArray(fc.constantFrom(22, 53, 9100, 10250)),
  ofPeople: fc.boolean(),
});
type AnyFleet = typeof anyFleet extends fc.Arbitrary<infer Of> ? Of : never;

function planOf({ roles, port, management, open, flannel, hostPorts, ofPeople }: AnyFleet): FirewallPlan {
  const from = "Pulumi.home.yaml#" as const;
  const nodes = roles.map((role, at): Node => {
    const [name, address] = [`node-${at}`, `10.0.20.${11 + at}`];
    const machine = { address, port, user: "root", hostKey: "" };
    const sizes = { architecture: "arm64", cpu: "4", memory: "8Gi", labels: {}, taints: [] } as const;
    return {
      name,
      site: "home",
      host: name,
      role,
      address,
      overlayAddress: `10.147.17.${11 + at}`,
      machine,
      ...sizes,
      from,
    };
  });
  const kubernetes = k3sSettings.parse({
    api: { kind: "kube-vip", address: "10.0.20.5" },
    flannel,
    registries: { embedded: ofPeople },
  });
  const has = ["hostNetwork" as const, ...hostPorts.map((one) => `hostPort ${one}` as const)];
  const service = madeUpPlan({
    traits: ofPeople ? { openOnHosts: true } : {},
    privileges: { hostAccess: [{ pods: "agent", has, why: "it measures the host" }] },
  });
  const site = {
    name: "home",
    nodes,
    networks: { lan: { cidr: network } },
    kubernetes,
    firewall: { management, open },
  };
  const plan = planFirewall({ site, services: [service], fleet: { overlay }, sites: [site] });
  assert.ok(plan);
  return plan;
}

/** Whether the text lets a TCP connection in, read as a person would: by the lines of each chain on its way, and the sets that they name. */
function letsIn(rules: string, from: string, port: number): boolean {
  const chains = port >= 30_000 && port <= 32_767 ? ["services", "arriving"] : ["arriving"];
  return chains.every((chain) => accepts(rules, { chain, from, port }));
}

function accepts(rules: string, { chain, from, port }: { chain: string; from: string; port: number }): boolean {
  const [, lines = ""] = rules.split(`chain ${chain} {`);
  const [own = ""] = lines.split("\n\t}");
  return own.split("\n").some((line) => {
    const [, origin, ports] = /^\s+(?:ip saddr @(\w+) )?tcp dport \{ (.*) \} accept$/.exec(line) ?? [];
    if (ports === undefined || !ports.split(", ").includes(`${port}`)) return false;
    if (origin === undefined) return true;
    const [, elements = ""] = new RegExp(`set ${origin} \\{[^}]*elements = \\{ (.*) \\}`).exec(rules) ?? [];
    return elements.split(", ").some((one) => contains(cidrRange(one.includes("/") ? one : `${one}/32`), from));
  });
}

describe("the firewall of a site's nodes", () => {
  it("never drops the connection by which it is set, whatever the fleet is", () => {
    const computers = {
      site: "10.0.20.77",
      overlay: "10.147.17.77",
      "192.168.7.0/24": "192.168.7.7",
      "10.0.0.0/8": "10.9.9.9",
    };
    fc.assert(
      fc.property(anyFleet, (fleet) => {
        const places = typeof fleet.management === "string" ? [fleet.management] : fleet.management;
        for (const { node, rules } of planOf(fleet).nodes) {
          for (const [place, from] of Object.entries(computers)) {
            if (places.includes(place)) assert.ok(letsIn(rules, from, fleet.port), `${from} at ${node}`);
          }
        }
      }),
    );
  });

  it("lets nobody else come by SSH, nor to etcd but servers", () => {
    const fleet = {
      roles: ["server", "agent"],
      port: 22,
      open: [],
      flannel: "vxlan",
      hostPorts: [],
      ofPeople: false,
    } as const;
    const [server, agent] = planOf({
      ...fleet,
      roles: ["server", "agent"],
      open: [],
      hostPorts: [],
      management: "overlay",
    }).nodes;
    assert.ok(server && agent);
    assert.deepEqual([letsIn(server.rules, "10.0.20.77", 22), letsIn(server.rules, "10.0.20.12", 22)], [false, false]);
    assert.deepEqual(
      [letsIn(server.rules, "10.0.20.11", 2379), letsIn(server.rules, "10.0.20.12", 2379)],
      [true, false],
    );
    assert.deepEqual(
      [letsIn(agent.rules, "10.0.20.11", 10250), letsIn(agent.rules, "10.0.20.11", 6443)],
      [true, false],
    );
  });

  it("names each origin with a protocol in one line, and no port twice there", () => {
    fc.assert(
      fc.property(anyFleet, (fleet) => {
        for (const { rules } of planOf(fleet).nodes) {
          const lines = rules.split("\n").filter((line) => / dport \{ .* \} accept$/.test(line));
          const chains = rules.split("chain ").map((chain) => chain.split("\n").filter((line) => lines.includes(line)));
          for (const chain of chains) {
            const named = chain.map((line) => line.replace(/\{.*/, "").trim()).filter((one) => one.startsWith("ip"));
            assert.equal(new Set(named).size, named.length, rules);
          }
          for (const line of lines) {
            const ports = (/\{ (.*) \}/.exec(line)?.[1] ?? "").split(", ");
            assert.equal(new Set(ports).size, ports.length, line);
          }
        }
      }),
    );
  });

  it("is text that nftables reads", function () {
    const isThere = process.getuid?.() === 0 && spawnSync("unshare", ["-n", "nft", "--version"]).status === 0;
    if (!isThere) this.skip();
    const texts = fc
      .sample(anyFleet, { numRuns: 30, seed: 7 })
      .flatMap((fleet) => planOf(fleet).nodes.map(({ rules }) => rules));
    const read = spawnSync("unshare", ["-n", "nft", "-c", "-f", "-"], { input: texts.join(""), encoding: "utf8" });
    assert.deepEqual([read.status, read.stderr], [0, ""]);
  });

  it("is not there where the stack file does not ask for it, and is managed over the overlay where that alone may", () => {
    assert.deepEqual(
      planFleet(sampleModel("two-sites", catalogue)).sites.map(({ firewall }) => firewall),
      [undefined, undefined],
    );
    const [home] = planFleet(sampleModel("managed-over-the-overlay", catalogue)).sites;
    assert.deepEqual(home?.firewall?.over, { "home-1": "10.147.17.11", "home-2": "10.147.17.12" });
  });
});
