import assert from "node:assert/strict";
import { join } from "node:path";
import { fleetWith } from "../../tests/kits/fleets/edited.ts";
import { load } from "../../config/load.ts";
import { catalogue } from "../catalogue.ts";
import { planFleet } from "../fleet.ts";

const platform = join(import.meta.dirname, "..", "..", "config", "fixtures", "valid", "platform-on-four-pcs");

describe("what a cluster's hosts need beside k3s", () => {
  it("is what the footprints of services say, on the nodes that their workloads may run on", () => {
    const loaded = load(platform, catalogue);
    assert.ok("model" in loaded);
    const [site] = planFleet(loaded.model).sites;
    assert.ok(site);
    const open = site.facts.topology.nodes.filter(({ taints }) =>
      taints.every(({ effect }) => effect === "PreferNoSchedule"),
    );
    assert.ok(open.length > 0 && open.length < site.facts.topology.nodes.length);
    const needed = Object.entries(site.preparation.programs).filter(([, programs]) => programs.includes("iscsiadm"));
    assert.deepEqual(
      needed.map(([name]) => name),
      open.map(({ name }) => name),
    );
  });
});

describe("nodes that serve time", () => {
  it("alone ask outside and open NTP's port, and all others follow them", () => {
    const prepare = "prepare: { serveTime: [pi-1, pi-2], timeServers: [gps.home.arpa] }";
    const [site] = fleetWith("three-pis", [
      { file: "Pulumi.home.yaml", replace: "kubernetes:", with: `${prepare}\n    firewall: {}\n    kubernetes:` },
    ]).sites;
    const networks = ["192.168.1.0/24"];
    assert.deepEqual(
      site?.preparation.hosts.map(({ timeServers, servesTime }) => [timeServers, servesTime]),
      [
        [["gps.home.arpa"], { networks, peers: ["192.168.1.12"] }],
        [["gps.home.arpa"], { networks, peers: ["192.168.1.11"] }],
        [["192.168.1.11", "192.168.1.12"], undefined],
      ],
    );
    assert.deepEqual(
      site.firewall?.nodes.map(({ listens }) =>
        listens.some(({ port, protocol }) => port === 123 && protocol === "udp"),
      ),
      [true, true, false],
    );
  });
});
