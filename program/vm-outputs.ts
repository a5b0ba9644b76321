import type { MachineConnection } from "@isthmus/core";
import type { FirstStart } from "@isthmus/proxmox";
import { all, type Output } from "@pulumi/pulumi";
import type { SitePlan } from "../plan/plans.ts";
import { vmsToRemember } from "./replacements.ts";

/** What a stack's next run is told about its VMs, by their names. */
export interface VmOutputs {
  /** What cannot change without replacing the VM. */
  readonly vms: Output<Readonly<Record<string, unknown>>>;
  /** Hashes of the image and cloud-init that it was built from. */
  readonly firstStarts: Output<Readonly<Record<string, FirstStart>>>;
}

export interface VmsBuilt {
  readonly machines: Readonly<Record<string, Pick<MachineConnection, "machineId">>>;
  readonly started: ReadonlyMap<string, FirstStart>;
}

/** The engine also keeps the outputs of a run that fails later: these wait for the VMs, so that they never name one that was not built. */
export function vmOutputs(plan: SitePlan, { machines, started }: VmsBuilt): VmOutputs {
  const exist = all((plan.machines.virtual?.vms ?? []).map(({ name }) => machines[name]?.machineId));
  return { vms: exist.apply(() => vmsToRemember(plan)), firstStarts: exist.apply(() => Object.fromEntries(started)) };
}
