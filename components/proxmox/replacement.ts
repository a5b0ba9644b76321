import { below, lookUp, type SourcePath } from "@isthmus/core";
import type { VmsPlan } from "./plan-types.ts";

/** A VM as the last runs left it: only what cannot be changed without replacing it. */
export interface BuiltVm {
  readonly vmId: number;
  /** Empty where none was declared. */
  readonly rebuild: string;
  /** The host's node name in Proxmox. */
  readonly proxmoxNode: string;
}

/** A machine whose VM would be deleted and replaced. */
export interface Replacement {
  readonly name: string;
  /** The keys that ask for it. */
  readonly keys: readonly SourcePath[];
}

/** Which machines would lose their VM with its disks, in the order of the machines. `built`: by the machine's name. */
export function replacementsOf(plan: VmsPlan, built: ReadonlyMap<string, BuiltVm>): readonly Replacement[] {
  return plan.vms.flatMap(({ name, vmId, rebuild = "", host, from }) => {
    const before = built.get(name);
    if (before === undefined) return [];
    const changed = {
      id: before.vmId !== vmId,
      rebuild: before.rebuild !== rebuild,
      // Within a cluster a VM is migrated; a host with an API of its own is reached by another provider.
      host: apiOfNode(plan, before.proxmoxNode) !== apiOfHost(plan, host),
    };
    const keys = Object.entries(changed).flatMap(([key, is]) => (is ? [below(from, "vm", key)] : []));
    return keys.length === 0 ? [] : [{ name, keys }];
  });
}

function apiOfHost({ proxmox }: VmsPlan, host: string): string {
  return lookUp(proxmox.hypervisors, host, "Proxmox host").api?.endpoint ?? proxmox.api.endpoint;
}

/** A node that is not declared any more was one of the cluster, as far as anybody knows. */
function apiOfNode(plan: VmsPlan, node: string): string {
  const [host] = Object.entries(plan.proxmox.hypervisors).find(([, { node: name }]) => name === node) ?? [];
  return host === undefined ? plan.proxmox.api.endpoint : apiOfHost(plan, host);
}
