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

export interface PreparationArgs {
  readonly hosts: readonly HostPlan[];
  /** By node. A machine with another `machineId` is prepared again. */
  readonly machines: Readonly<Record<string, MachineConnection>>;
  /** The SSH key for all machines. Secret. */
  readonly privateKey: Input<string>;
}

/** Prepares existing machines for k3s, side by side, after comparing their machine ids. Deleting it changes nothing on them. */
export class Preparation extends ComponentResource {
  /** What depends on these finds all machines prepared. */
  readonly complete: readonly Resource[];

  constructor(name: string, { hosts, machines, privateKey }: PreparationArgs, options?: ComponentResourceOptions) {
    super("isthmus:hosts:Preparation", name, {}, options);
    const startedAt = Date.now();
    const child = { parent: this, provider: new Provider(`${name}-scripts`, {}, { parent: this }) };
    const on = ({ node, generation }: HostPlan) => ({
      ...onMachine(node.name, lookUp(machines, node.name, "machine"), privateKey),
      rerunOn: String(generation),
    });
    const identities = hosts.map((host) => {
      const args = { ...on(host), script: hostScripts.identify };
      return [host.node.name, unsecret(new RemoteScript(`${name}-identify-${args.host}`, args, child).stdout)] as const;
    });
    const twins = all(Object.fromEntries(identities)).apply(findTwins);
    const prepare = (host: HostPlan, dependsOn: Resource[]): Resource => {
      const node = host.node.name;
      const parameters = twins.apply((found) => prepareParameters(host, found[node]));
      const args = { ...on(host), script: hostScripts.prepare, parameters, reconnects: true };
      const prepared = new RemoteScript(`${name}-prepare-${node}`, args, { ...child, dependsOn });
      prepared.stdout.apply((printed) => {
        for (const { level, text } of reportOf(node, printed, startedAt)) void log[level](text);
      });
      return prepared;
    };
    // Time servers first: a client that got no answer waits longer and longer before it asks again.
    const clocks = hosts.filter(({ servesTime }) => servesTime !== undefined).map((host) => prepare(host, []));
    const others = hosts.filter(({ servesTime }) => servesTime === undefined).map((host) => prepare(host, clocks));
    this.complete = [...clocks, ...others];
    this.registerOutputs({});
  }
}
