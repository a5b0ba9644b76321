import { lookUp } from "@isthmus/core";
import { onMachine, RemoteScript } from "@isthmus/remote";
import { Provider } from "@pulumi/command/provider.js";
import {
  all,
  ComponentResource,
  log,
  output,
  unsecret,
  type ComponentResourceOptions,
  type Input,
  type Output,
} from "@pulumi/pulumi";
import type { JoinPlan } from "./join.ts";
import { askingOf, memberFrom, memberNotices, type OverlayMember, type OverlayMembers } from "./member.ts";
import { overlayProviders } from "./providers.ts";
import type { Reached } from "./reached.ts";
import { joinScripts } from "./scripts/scripts.ts";

export interface MembersArgs extends Reached {
  /** From `planJoin`. */
  readonly plan: JoinPlan;
  /** What lets machines in. Secret. Default: a controller knows them. */
  readonly key?: Input<string> | undefined;
  /** The id of the network, where the plan does not know it. Empty: nobody has made it yet. */
  readonly network?: Input<string> | undefined;
  /** What the last successful run found. Default: nothing. */
  readonly before?: OverlayMembers | undefined;
}

/** The machines of a site as members of an overlay. Nothing of the site waits for it (docs/decisions/0032). */
export class Members extends ComponentResource {
  /** How each is there; a machine that could not join is told, and asked again by the next run. */
  readonly members: Output<OverlayMembers>;

  constructor(name: string, args: MembersArgs, options?: ComponentResourceOptions) {
    const { plan, machines, privateKey, key, network, before = {} } = args;
    super(
      "isthmus:overlay:Members",
      name,
      { provider: plan.provider, nodes: plan.nodes.map(({ node }) => node) },
      options,
    );
    // A provider of their own: the engine starts default ones in turn.
    const provider = new Provider(`${name}-scripts`, {}, { parent: this });
    const scripted = { parent: this, provider, dependsOn: [...(args.after ?? [])] };
    const found = plan.nodes.map(({ node, parameters }) => {
      const asked = askingOf(before[node], Date.now());
      const script = new RemoteScript(
        `${name}-${node}`,
        {
          ...onMachine(node, lookUp(machines, node, "machine"), privateKey),
          script: joinScripts[plan.provider],
          parameters:
            network === undefined ? parameters : output(network).apply((id) => ({ ...parameters, NETWORK: id })),
          ...(key === undefined ? {} : { secrets: { OVERLAY_KEY: key } }),
          rerunOn: String(asked),
        },
        scripted,
      );
      // Nothing that it prints is secret.
      const known = { asked, layer2: overlayProviders[plan.provider].layer2 };
      return unsecret(script.stdout).apply((text) => [node, memberFrom(text, known)] as const);
    });
    this.members = all(found).apply((some) =>
      Object.fromEntries(some.filter((one): one is [string, OverlayMember] => one[1] !== undefined)),
    );
    tellOf(plan, this.members);
    this.registerOutputs({ members: this.members });
  }
}

function tellOf({ nodes }: JoinPlan, members: Output<OverlayMembers>): void {
  const stated = Object.fromEntries(nodes.map(({ node, address }) => [node, address]));
  members.apply((found) => {
    const { warnings, hints } = memberNotices(found, stated, Date.now());
    for (const warning of warnings) void log.warn(warning);
    for (const hint of hints) void log.info(hint);
  });
}
