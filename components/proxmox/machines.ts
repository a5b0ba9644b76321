import { lookUp } from "@isthmus/core";
import { Job } from "@muhlba91/pulumi-proxmoxve/backup/job.js";
import { ComponentResource, type ComponentResourceOptions } from "@pulumi/pulumi";
import { registerHa } from "./attachments.ts";
import { clustersOf, type ProxmoxCluster } from "./clusters.ts";
import { Hypervisors, type HypervisorsArgs } from "./hypervisors.ts";
import { Machine } from "./machine.ts";
import type { VmsPlan } from "./plan-types.ts";

export interface MachinesArgs extends HypervisorsArgs {
  /** By machine: the provider's id of a VM that is imported instead of created. Default: none. */
  readonly imports?: Readonly<Record<string, string>> | undefined;
}

/** All VMs of a site, at most `parallelClones` of them made at a time on each host. */
export class Machines extends ComponentResource {
  /** By name. */
  readonly machines: Readonly<Record<string, Machine>>;

  constructor(name: string, args: MachinesArgs, options?: ComponentResourceOptions) {
    super("isthmus:proxmox:Machines", name, { site: args.plan.site }, options);
    const hypervisors = new Hypervisors(`${name}-hypervisors`, args, { parent: this });
    this.machines = this.inLanes(args, hypervisors);
    for (const cluster of clustersOf(args.plan)) this.clusterWide(cluster, args.plan, hypervisors);
    this.registerOutputs({});
  }

  private clusterWide({ name, vms, ha }: ProxmoxCluster, { site, backup }: VmsPlan, { hosts }: Hypervisors): void {
    const { provider } = lookUp(hosts, vms[0]?.host ?? "", "Proxmox host");
    const made = vms.map((plan) => ({ plan, provider, vm: lookUp(this.machines, plan.name, "machine").vm }));
    if (ha !== undefined) registerHa({ site, ha, vms: made }, this);
    if (backup === undefined) return;
    const { id: resourceId, ...job } = backup;
    new Job(
      `${site}-${name}-backup`,
      { resourceId, ...job, enabled: true, mode: "snapshot", repeatMissed: true },
      { parent: this, provider, deleteBeforeReplace: true },
    );
  }

  private inLanes(
    { plan: { vms, lanes }, imports }: MachinesArgs,
    hypervisors: Hypervisors,
  ): Readonly<Record<string, Machine>> {
    const made: Record<string, Machine> = {};
    for (const plan of vms) {
      const before = lanes[plan.name];
      const args = {
        plan,
        hypervisor: lookUp(hypervisors.hosts, plan.host, "Proxmox host"),
        after: before === undefined ? undefined : lookUp(made, before, "machine"),
        importId: imports?.[plan.name],
      };
      made[plan.name] = new Machine(plan.name, args, { parent: this });
    }
    return made;
  }
}
