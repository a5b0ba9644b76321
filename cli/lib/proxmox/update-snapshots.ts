import { scripts, type LookedForUpdates } from "@isthmus/k3s";
import { useOfSnapshot, type VmsPlan } from "@isthmus/proxmox";
import type { RemoteVm } from "@isthmus/proxmox/client";
import type { Manner } from "../cluster/maintain.ts";

const name = "isthmus-before-update";

export interface Snapshotting extends Pick<VmsPlan, "neverRestored">, Pick<Manner, "say"> {
  readonly vms: ReadonlyMap<string, RemoteVm>;
}

/** A VM has a snapshot from the moment it is drained until it is healthy again. Without one, it is not updated. */
export function withSnapshots({ vms, neverRestored, say }: Snapshotting): NonNullable<Manner["around"]> {
  return async ({ node, script }, run) => {
    const vm = vms.get(node);
    if (vm !== undefined && script === scripts.updateOs) {
      const use = useOfSnapshot(neverRestored[node]);
      say(`[${node}] snapshot ${name}. ${use}`);
      await vm.snapshot(name, use);
    }
    await run();
    if (script === scripts.returnToService) await remove(node, { vms, say });
  };
}

/** A run that was killed just after a node was back left its snapshot, which must not pass for that of the next update. */
export async function removeLeftSnapshots(looked: LookedForUpdates, how: Snapshotting): Promise<void> {
  for (const [node, found] of Object.entries(looked))
    if (typeof found === "object" && found.well && found.cordonedByUs === false) await remove(node, how);
}

async function remove(node: string, { vms, say }: Pick<Snapshotting, "vms" | "say">): Promise<void> {
  if ((await vms.get(node)?.deleteSnapshot(name)) === true) say(`[${node}] snapshot ${name} deleted`);
}
