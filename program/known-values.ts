import * as pulumi from "@pulumi/pulumi";
import { unknown } from "@pulumi/pulumi/output.js";
import type { SitePlan } from "../plan/plans.ts";
import { GeneratedSecrets } from "./generated.ts";
import { momentOf } from "./moment.ts";
import { peerValue, type Peer } from "./peers.ts";
import type { Values } from "./resolve.ts";
import type { StageOptions } from "./stages/options.ts";

/** What the references in a site's plan stand for. */
export interface KnownValues {
  readonly values: Values;
  /** The sites whose values are known. */
  readonly linked: ReadonlySet<string>;
}

/** Makes what the plan wants generated, and finds the rest among the stack's secrets and in what other sites gave out. */
export function knownValues(
  { facts, services }: SitePlan,
  { secret, parent, peers }: StageOptions & { readonly peers: readonly Peer[] },
): KnownValues {
  const wanted = services.flatMap(({ generates }) => generates);
  const generated = new GeneratedSecrets(`${facts.name}-generated`, wanted, { parent });
  const known = new Map(peers.filter(({ values }) => values !== undefined).map((peer) => [peer.site, peer]));
  return {
    values: {
      secret,
      generated: (name, part) => generated.get(name, part),
      peer: (name, output) => peerValue(known.get(name), output),
      text: (value, of) => (pulumi.output(value) as pulumi.Output<unknown>).apply(of),
      inUrl: (text) =>
        (pulumi.output(text) as pulumi.Output<unknown>).apply((plain) => encodeURIComponent(String(plain))),
      dated: (text) => (pulumi.runtime.isDryRun() ? pulumi.output(unknown) : `${text}-${momentOf(new Date())}`),
      made: ({ id }) => {
        throw new Error(`what ${id} is made with is known only to outputs and to its own service`);
      },
    },
    linked: new Set(known.keys()),
  };
}
