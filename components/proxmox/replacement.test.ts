import assert from "node:assert/strict";
import { exampleSite } from "./testing.ts";
import { replacementsOf, type BuiltVm } from "./replacement.ts";
import { planVms } from "./plan.ts";
import type { VmNode } from "./plan-types.ts";

const built: ReadonlyMap<string, BuiltVm> = new Map([
  ["k3s-a-server-1", { vmId: 2010, rebuild: "", proxmoxNode: "pve1" }],
  ["k3s-a-agent-1", { vmId: 2011, rebuild: "", proxmoxNode: "pve1" }],
  ["k3s-a-agent-2", { vmId: 2012, rebuild: "2026-11-21", proxmoxNode: "pve2" }],
]);

type Change = Partial<Omit<VmNode, "vm">> & { readonly vm?: Partial<VmNode["vm"]> };

const keysWith = (
  name: string,
  { vm, ...change }: Change,
  hosts: object = {},
): Readonly<Record<string, readonly string[]>> => {
  const nodes = exampleSite.nodes.map((node) =>
    node.name === name ? { ...node, ...change, vm: { ...node.vm, ...vm } } : node,
  );
  const proxmox = { ...exampleSite.proxmox, hypervisors: { ...exampleSite.proxmox.hypervisors, ...hosts } };
  const found = replacementsOf(planVms({ ...exampleSite, proxmox, nodes }), built);
  return Object.fromEntries(found.map((one) => [one.name, one.keys]));
};

describe("what would be another VM", () => {
  it("is none of those that are as they were built, nor one that is new", () => {
    assert.deepEqual(replacementsOf(planVms(exampleSite), built), []);
    assert.deepEqual(replacementsOf(planVms(exampleSite), new Map()), []);
  });

  it("is one with another id or another word for rebuild, by the key that says so", () => {
    const at = "Pulumi.site-a.yaml#/nodes/k3s-a-server-1/vm";
    assert.deepEqual(keysWith("k3s-a-server-1", { vm: { id: 2099 } }), { "k3s-a-server-1": [`${at}/id`] });
    assert.deepEqual(keysWith("k3s-a-server-1", { vm: { id: 2099, rebuild: "now" } }), {
      "k3s-a-server-1": [`${at}/id`, `${at}/rebuild`],
    });
  });

  it("is one whose word was taken back: that is another word, too", () => {
    assert.deepEqual(Object.keys(keysWith("k3s-a-agent-2", { vm: { rebuild: undefined } })), ["k3s-a-agent-2"]);
  });

  it("is none that is migrated or changed in place, and one that goes to a host with an API of its own", () => {
    assert.deepEqual(keysWith("k3s-a-server-1", { host: "pve-a-2", memory: "16Gi", cpu: "4" }), {});
    const own = { node: "lone", api: { ...exampleSite.proxmox.api, endpoint: "https://lone.home.arpa:8006" } };
    assert.deepEqual(keysWith("k3s-a-server-1", { host: "lone" }, { lone: own }), {
      "k3s-a-server-1": ["Pulumi.site-a.yaml#/nodes/k3s-a-server-1/vm/host"],
    });
  });
});
