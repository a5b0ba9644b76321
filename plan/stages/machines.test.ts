import assert from "node:assert/strict";
import { clustersOf, type VmsPlan } from "@isthmus/proxmox";
import ipaddr from "ipaddr.js";
import { rackPlan } from "../../tests/kits/proxmox/site.ts";

describe("VMs on a Proxmox cluster", () => {
  const plan = rackPlan();
  const servers = ({ vms }: VmsPlan) => vms.filter(({ name }) => name.startsWith("server"));

  it("are spread over the hosts, with the storage and bridge of each", () => {
    assert.deepEqual(
      servers(plan).map(({ host, bridge, disks }) => [host, bridge, disks[0]?.datastore].join(" ")),
      ["pve-1 vmbr0 local-lvm", "pve-2 vmbr0 local-lvm", "pve-3 vmbr1 local-zfs"],
    );
  });

  it("stay as they are, firewall included, when a node and a host are added before them", () => {
    const grown = rackPlan({
      "    hosts:\n": "    hosts:\n      pve-0: { address: 10.0.10.10, cores: 8, memory: 16Gi }\n",
      "    nodes:\n":
        "    nodes:\n      a: { role: agent, address: 10.0.20.9, vm: { id: 100, cores: 2, memory: 4Gi, disk: 40Gi } }\n",
    });
    assert.deepEqual(
      grown.vms.filter(({ name }) => name !== "a"),
      plan.vms,
    );
  });

  it("have HA rules in their cluster only: servers on one host each, an agent preferring its own", () => {
    const apart = rackPlan({
      "bridges: {":
        'api: { endpoint: "https://pve-3:8006", token: { id: a@pve!a, secret: other } }\n        bridges: {',
    });
    const nodes = { "server-1": { "pve-1": 2 }, "server-2": { "pve-2": 2 }, "agent-1": { "pve-1": 2, "pve-2": 1 } };
    assert.deepEqual(
      clustersOf(apart).map(({ ha }) => ha),
      [{ nodes, apart: ["server-1", "server-2"] }, undefined],
    );
  });

  it("are not restored where peers rely on them", () => {
    assert.deepEqual(Object.keys(plan.neverRestored), ["server-1", "server-2", "server-3"]);
    assert.deepEqual(rackPlan({ "server-2:": "#", "server-3:": "#" }).neverRestored, {});
    assert.match(
      rackPlan({ "metallb: {}": "metallb: {}\n      longhorn: { replicas: 2, defaultClass: false }" }).neverRestored[
        "agent-1"
      ] ?? "",
      /Longhorn/,
    );
  });

  it("keep all backups unless told otherwise", () => {
    assert.deepEqual(plan.backup?.pruneBackups, { "keep-daily": "7", "keep-weekly": "4" });
    assert.deepEqual(rackPlan({ ", keep: { daily: 7, weekly: 4 }": "" }).backup?.pruneBackups, { "keep-all": "1" });
  });

  const within = (address: string, list = address) =>
    list
      .split(",")
      .some(
        (one) =>
          one === address ||
          (ipaddr.IPv4.isValidCIDR(one) && ipaddr.IPv4.parse(address).match(ipaddr.IPv4.parseCIDR(one))),
      );

  for (const [from, to, port, action] of [
    ["10.0.20.12", "10.0.20.11", "2380", "ACCEPT"],
    ["10.0.10.50", "10.0.20.11", "2380", "REJECT"],
    ["10.0.10.50", "10.0.20.5", "6443", "ACCEPT"],
    ["10.9.9.9", "10.0.20.5", "6443", "REJECT"],
    ["10.9.9.9", "10.0.20.11", "22", "REJECT"],
    ["10.9.9.9", "10.0.20.200", "443", "ACCEPT"],
  ] as const) {
    it(`have a firewall that says ${action} from ${from} to ${to}:${port}`, () => {
      const rule = plan.vms[0]?.firewall?.find(
        ({ source, dest, proto = "tcp", dport = port }) =>
          proto === "tcp" && dport === port && within(from, source) && within(to, dest),
      );
      assert.equal(rule?.action ?? "ACCEPT", action);
    });
  }
});
