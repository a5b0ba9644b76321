/** Snapshots and power cycles: the stand-in for Proxmox switches the test hosts off and on. */
import assert from "node:assert/strict";

import { remoteVms } from "@isthmus/proxmox/client";
import { lookForOsUpdates, updateOs } from "../../../cli/lib/cluster/update-os.ts";
import { powerCycle } from "../../../cli/lib/proxmox/power-cycle.ts";
import { removeLeftSnapshots, withSnapshots } from "../../../cli/lib/proxmox/update-snapshots.ts";
import { FakeProxmox } from "../../kits/proxmox/server.ts";
import { connectedTo, rackPlan } from "../../kits/proxmox/site.ts";
import { node } from "../../kits/site/cluster-state.ts";
import { asked, type MaintainedSite } from "./maintained-site.ts";

const manner = { say: () => undefined, rebootSeconds: 60 };

/** The test hosts as VMs; those that are named have a pending change. */
function vmsOf(proxmox: FakeProxmox, ...changed: readonly string[]) {
  const plan = rackPlan();
  for (const { name, vmId } of plan.vms)
    proxmox.world.addVm({ name, vmid: vmId, pending: changed.includes(name) ? { memory: 8192 } : {} });
  return remoteVms([connectedTo(proxmox, plan)], { seconds: 120, pauseMs: 100 });
}

export function byProxmox(maintained: () => MaintainedSite): void {
  const proxmox = new FakeProxmox();

  it("power-cycles no server while another is down, and then only the changed VMs, each cordoned", async () => {
    const { site, cluster } = maintained();
    const vms = vmsOf(proxmox, "server-2", "agent-1");
    const cycled: unknown[] = [];
    proxmox.world.duringTask = async (_type, { name }) => {
      cycled.push([name, (await node(site, name)).spec.unschedulable]);
      await site.host(name).powerCycle();
    };
    await site.host("server-3").powerOff();
    await assert.rejects(powerCycle(cluster, vms, manner), /server-2 is left as it is: 1 of 3 voters/);
    assert.equal(cycled.length, 0);
    await site.host("server-3").powerOn();
    await maintained().isWhole();
    await powerCycle(cluster, vms, manner);
    assert.deepEqual(cycled, [
      ["server-2", true],
      ["agent-1", true],
    ]);
    await maintained().isWhole();
  });

  withASnapshot(maintained, proxmox);
}

function withASnapshot(maintained: () => MaintainedSite, proxmox: FakeProxmox): void {
  it("installs nothing without a snapshot, and leaves none behind", async () => {
    const { cluster } = maintained();
    const how = { ...manner, vms: vmsOf(proxmox), neverRestored: {} };
    const update = async () => {
      const looked = await lookForOsUpdates(cluster);
      await removeLeftSnapshots(looked, how);
      await updateOs(cluster, { looked, request: asked, manner: { ...manner, around: withSnapshots(how) } });
    };
    const [old] = await maintained().installedOn("agent-1");
    await maintained().publishOn(["agent-1"]);
    proxmox.world.duringTask = () => assert.fail("out of space");
    await assert.rejects(update(), /agent-1: out of space/);
    proxmox.world.vms[0]?.snapshots.push({ name: "isthmus-before-update", description: "left by a killed run" });
    const seen: unknown[] = [];
    proxmox.world.duringTask = async (type, { name }) =>
      seen.push([type, name, ...(await maintained().installedOn("agent-1"))]);
    await update();
    assert.deepEqual(seen, [
      ["qmdelsnapshot", "server-1", old],
      ["qmsnapshot", "agent-1", old],
      ["qmdelsnapshot", "agent-1", maintained().release],
    ]);
    await maintained().isWhole();
  });
}
