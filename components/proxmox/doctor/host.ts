import type { ProxmoxCluster } from "../clusters.ts";
import type { VmPlan } from "../plan-types.ts";
import { z } from "zod";
import type { Connected } from "../client/connected.ts";

/** A Proxmox host that is examined. */
export interface Host extends Connected {
  /** In the stack file. */
  readonly name: string;
  /** In Proxmox. */
  readonly node: string;
  /** Its own VMs, and those that fail over to it. */
  readonly vms: readonly VmPlan[];
}

/** The Proxmox nodes that a VM may run on. */
export const nodesOf = ({ ha }: ProxmoxCluster, { name, proxmoxNode }: VmPlan): readonly string[] =>
  Object.keys(ha?.nodes[name] ?? { [proxmoxNode]: 1 });

/** Proxmox writes a boolean as 0 or 1, or leaves it out. */
export const flag = z.coerce
  .number()
  .default(0)
  .transform((number) => number !== 0);
