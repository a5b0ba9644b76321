import { UserError } from "@isthmus/core";
import { osUpdate, scripts, type LookedForUpdates, type Step } from "@isthmus/k3s";
import type { RemoteVm } from "@isthmus/proxmox/client";
import type { DeployedCluster } from "../cluster/deployed.ts";
import { maintain, type Manner } from "../cluster/maintain.ts";
import { lookForOsUpdates } from "../cluster/update-os.ts";

type Vms = ReadonlyMap<string, RemoteVm>;

/** By VM: its settings that wait for a power cycle. */
export async function pendingChanges(vms: Vms): Promise<ReadonlyMap<string, readonly string[]>> {
  return new Map(await Promise.all([...vms].map(async ([name, vm]) => [name, await vm.pending()] as const)));
}

/** An update without packages, with its order, lease and quorum checks, in which Proxmox does the reboot. */
export async function powerCycle(cluster: DeployedCluster, vms: Vms, manner: Manner): Promise<void> {
  const pending = await pendingChanges(vms);
  const looked: LookedForUpdates = Object.fromEntries(
    Object.entries(await lookForOsUpdates(cluster)).map(([name, found]) => {
      const rebootRequired = (pending.get(name) ?? []).length > 0;
      return [name, typeof found === "string" ? found : { ...found, packages: [], failure: "", rebootRequired }];
    }),
  );
  const around = async ({ node, script }: Step, run: () => Promise<void>): Promise<void> => {
    if (script === scripts.rebootHost) {
      manner.say(`[${node}] power cycle`);
      return vms.get(node)?.powerCycle();
    }
    await run();
    // A drain can take minutes: the voters are counted again after it.
    if (script === scripts.makeWay) await run();
  };
  const order = osUpdate(cluster.plan, looked, { reboot: "when-required", since: 0, only: [...vms.keys()] });
  await maintain(cluster.access, order, { ...manner, around });
  const left = [...(await pendingChanges(vms))].flatMap(([name, keys]) => {
    const found = looked[name];
    if (typeof found === "string") return [`  ${name} ${found}`];
    return keys.length === 0 ? [] : [`  ${name}: Proxmox has not applied ${keys.join(", ")}`];
  });
  if (left.length > 0) throw new UserError(`These VMs are not done:\n${left.join("\n")}`);
}
