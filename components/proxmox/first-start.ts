import { hashOf, lookUp } from "@isthmus/core";
import type { VmPlan, VmsPlan } from "./plan-types.ts";

/** What a VM takes at its first start and never again, as hashes: a later edit reaches it only by a rebuild. */
export interface FirstStart {
  readonly image: string;
  readonly cloudInit: string;
}

/** What a VM would start from if it were built now. */
export function firstStartOf({ images }: VmsPlan, vm: VmPlan): FirstStart {
  const { checksum } = lookUp(Object.fromEntries(images.map((one) => [one.host, one])), vm.host, "Proxmox host");
  const { userData, metaData, address, gateway, nameservers, searchDomain, alsoIn = [] } = vm;
  const further = alsoIn.map((card) => card.address ?? "");
  const cloudInit = hashOf([userData, metaData, address, gateway, nameservers, searchDomain, further]);
  return { image: checksum.slice(0, 12), cloudInit: cloudInit.slice(0, 12) };
}

/** Names the VMs that would be different if they were built now; nothing if there is none. `built`: by the machine's name. */
export function outdatedNotice(plan: VmsPlan, built: ReadonlyMap<string, FirstStart>): string | undefined {
  const lines = plan.vms.flatMap((vm) => {
    const now = firstStartOf(plan, vm);
    const { image, cloudInit } = built.get(vm.name) ?? now;
    const older = [...(image === now.image ? [] : ["image"]), ...(cloudInit === now.cloudInit ? [] : ["cloud-init"])];
    return older.length === 0 ? [] : [`  ${vm.name}: ${older.join(", ")}`];
  });
  if (lines.length === 0) return undefined;
  return [
    "These VMs were built before the last change of their image or cloud-init, and keep running as they are:",
    ...lines,
    "To apply the change, set nodes.NAME.vm.rebuild to a new word, for one VM per run. That deletes its disks: see docs/guide/proxmox.md#changing-vms.",
  ].join("\n");
}
