import assert from "node:assert/strict";
import { firstStartOf, outdatedNotice } from "./first-start.ts";
import type { SiteVms, VmNode } from "./plan-types.ts";
import { planVms } from "./plan.ts";
import { exampleSite } from "./testing.ts";

const original = planVms(exampleSite);
const built = new Map(original.vms.map((vm) => [vm.name, firstStartOf(original, vm)]));

/** The lines that name VMs. */
const outdated = (change: Partial<SiteVms>): readonly string[] =>
  outdatedNotice(planVms({ ...exampleSite, ...change }), built)
    ?.split("\n")
    .slice(1, -1) ?? [];
const settings = (change: Partial<SiteVms["proxmox"]>) => ({ proxmox: { ...exampleSite.proxmox, ...change } });
const agent = (change: Partial<VmNode>) => ({
  nodes: exampleSite.nodes.map((node) => (node.name === "k3s-a-agent-1" ? { ...node, ...change } : node)),
});
const everyVm = (what: string) => original.vms.map(({ name }) => `  ${name}: ${what}`);

describe("VMs that were built before a change", () => {
  const { image, admin } = exampleSite.proxmox;

  it("are all of them after another image, or another key of the administrator", () => {
    const newer = { image: { ...image, checksum: `sha512:${"f".repeat(128)}` } };
    const keys = { admin: { ...admin, authorizedKeys: ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHUl admin@desk"] } };
    assert.deepEqual(outdated(settings(newer)), everyVm("image"));
    assert.deepEqual(outdated(settings(keys)), everyVm("cloud-init"));
    assert.deepEqual(outdated(settings({ ...newer, ...keys })), everyVm("image, cloud-init"));
  });

  it("are only the one whose address changed", () => {
    assert.deepEqual(outdated(agent({ address: "10.0.20.99" })), ["  k3s-a-agent-1: cloud-init"]);
  });

  it("are none after changes that reach a running VM, or the same image from a mirror", () => {
    assert.deepEqual(outdated(agent({ memory: "16Gi", host: "pve-a-2" })), []);
    assert.deepEqual(outdated(settings({ image: { ...image, url: "https://mirror.example.com/debian.qcow2" } })), []);
  });

  it("are not those that have yet to be built", () => {
    assert.equal(outdatedNotice(original, new Map()), undefined);
  });
});
