import { lookUp } from "@isthmus/core";
import { onMachine, RemoteScript } from "@isthmus/remote";
import { Provider } from "@pulumi/command/provider.js";
import { all, ComponentResource, unsecret, type ComponentResourceOptions, type Output } from "@pulumi/pulumi";
import type { Reached } from "./reached.ts";
import { controllerScript, identityScript } from "./scripts/scripts.ts";
import { membersToLetIn, type ControllerPlan, type Identity } from "./zerotier/controller.ts";
import { installation } from "./zerotier/parameters.ts";

export interface ControllerArgs extends Reached {
  /** From `planController`. */
  readonly plan: ControllerPlan;
  readonly site: string;
  /** Nodes of this site that will join: their machines are asked for their ids before. */
  readonly nodes: readonly string[];
  /** Machines of other sites, as those told them. */
  readonly elsewhere: readonly Identity[];
}

/** The fleet's own ZeroTier network, on the controller that a machine of this site is. */
export class Controller extends ComponentResource {
  /** The network's id. */
  readonly network: Output<string>;

  constructor(name: string, args: ControllerArgs, options?: ComponentResourceOptions) {
    const { plan, site, nodes, elsewhere, machines, privateKey } = args;
    super("isthmus:overlay:Controller", name, { node: plan.node }, options);
    const provider = new Provider(`${name}-scripts`, {}, { parent: this });
    const scripted = { parent: this, provider, dependsOn: [...(args.after ?? [])] };
    const found = nodes.map((node) => {
      const call = {
        ...onMachine(node, lookUp(machines, node, "machine"), privateKey),
        script: identityScript,
        parameters: installation,
        // A controller that moves takes its id along: two machines then have other ones.
        rerunOn: plan.node,
      };
      const { stdout } = new RemoteScript(`${name}-${node}`, call, scripted);
      return unsecret(stdout).apply((text) => ({ site, node, id: printed("id", text) }));
    });
    const parameters = all(found).apply((here) => {
      const known = here.filter(({ id }) => id !== "");
      return { ...plan.parameters, MEMBERS: membersToLetIn(plan.members, [...known, ...elsewhere]) };
    });
    const call = {
      ...onMachine(plan.node, lookUp(machines, plan.node, "machine"), privateKey),
      script: controllerScript,
      parameters,
    };
    const { stdout } = new RemoteScript(`${name}-network`, call, scripted);
    this.network = unsecret(stdout).apply((text) => printed("network", text));
    this.registerOutputs({ network: this.network });
  }
}

/** A value of a script's `key=value` lines; empty where it is known only after an `up`. */
const printed = (key: string, text: string): string => new RegExp(`^${key}=([0-9a-f]+)$`, "m").exec(text)?.[1] ?? "";
