import { lookUp, type MachineConnection } from "@isthmus/core";
import { onMachine, RemoteScript } from "@isthmus/remote";
import { Provider } from "@pulumi/command/provider.js";
import {
  all,
  ComponentResource,
  log,
  unsecret,
  type ComponentResourceOptions,
  type Input,
  type Resource,
} from "@pulumi/pulumi";
import { prepareParameters, type HostPlan } from "./host-plan.ts";
import { reportOf } from "./report.ts";
import { hostScripts } from "./scripts.ts";
import { findTwins } from "./twins.ts";
import { vmParameters, type VmPreparation } from "./vm-plan.ts";

export interface PreparationArgs {
  readonly hosts: readonly HostPlan[];
  readonly vms: readonly VmPreparation[];
  /** By node. A machine with another `machineId` is prepared again. */
  readonly machines: Readonly<Record<string, MachineConnection>>;
  /** The SSH key for all machines. Secret. */
  readonly privateKey: Input<string>;
}

/** Prepares existing machines for k3s, side by side, after comparing their machine ids, and gives VMs time and proxy. Deleting it changes nothing on them. */
export class Preparation extends ComponentResource {
  /** What depends on these finds all machines prepared. */
  readonly complete: readonly Resource[];

  constructor(name: string, { hosts, vms, machines, privateKey }: PreparationArgs, options?: ComponentResourceOptions) {
    super("isthmus:hosts:Preparation", name, {}, options);
    const startedAt = Date.now();
    const child = { parent: this, provider: new Provider(`${name}-scripts`, {}, { parent: this }) };
    const on = ({ node, generation }: HostPlan | VmPreparation) => ({
      ...onMachine(node.name, lookUp(machines, node.name, "machine"), privateKey),
      rerunOn: String(generation),
    });
    const identities = hosts.map((host) => {
      const args = { ...on(host), script: hostScripts.identify };
      return [host.node.name, unsecret(new RemoteScript(`${name}-identify-${args.host}`, args, child).stdout)] as const;
    });
    const twins = all(Object.fromEntries(identities)).apply(findTwins);
    const calls = [
      ...hosts.map((plan) => ({
        plan,
        script: hostScripts.prepare,
        parameters: twins.apply((found) => prepareParameters(plan, found[plan.node.name])),
      })),
      ...vms.map((plan) => ({ plan, script: hostScripts.prepareVm, parameters: vmParameters(plan) })),
    ];
    const prepare = ({ plan, ...call }: (typeof calls)[number], dependsOn: Resource[]): Resource => {
      const node = plan.node.name;
      const args = { ...on(plan), ...call, reconnects: true };
      const prepared = new RemoteScript(`${name}-prepare-${node}`, args, { ...child, dependsOn });
      prepared.stdout.apply((printed) => {
        for (const { level, text } of reportOf(node, printed, startedAt)) void log[level](text);
      });
      return prepared;
    };
    // Time servers first: a client that got no answer waits longer and longer before it asks again.
    const clocks = calls.filter(({ plan }) => plan.servesTime !== undefined).map((one) => prepare(one, []));
    const others = calls.filter(({ plan }) => plan.servesTime === undefined).map((one) => prepare(one, clocks));
    this.complete = [...clocks, ...others];
    this.registerOutputs({});
  }
}
