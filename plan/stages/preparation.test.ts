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

describe("VMs of a site with `prepare`", () => {
  const rack = (prepare: string) =>
    fleetWith("proxmox-cluster", [
      { file: "Pulumi.rack.yaml", replace: "kubernetes:", with: `prepare: ${prepare}\n    kubernetes:` },
    ]).sites[0] ?? assert.fail("no site");

  it("serve time and follow it, which Proxmox' firewall lets through", () => {
    const { preparation, machines } = rack("{ serveTime: [server-1] }");
    const followed = preparation.vms.map(({ node, timeServers }) => `${node.name} ${timeServers.join()}`);
    assert.deepEqual(
      followed.filter((one) => !one.endsWith(" 10.0.20.11")),
      ["server-1 "],
    );
    assert.equal(followed.length, 5);
    const open = machines.virtual?.vms.filter(({ firewall }) => firewall?.some(({ dport }) => dport === "123"));
    assert.deepEqual(
      open?.map(({ name }) => name),
      ["server-1"],
    );
  });

  it("know the proxy before cloud-init installs their packages", () => {
    const files = (prepare: string) => rack(prepare).machines.virtual?.vms[0]?.userData["write_files"];
    assert.match(
      JSON.stringify(files('{ httpProxy: { url: "http://proxy.test:3128" } }')),
      /apt\.conf\.d.*proxy\.test:3128/,
    );
    assert.equal(files("{}"), undefined);
  });
});
