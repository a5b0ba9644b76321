import { Witness } from "@isthmus/hosts/components";
import type { Resource } from "@pulumi/pulumi";
import type { SitePlan } from "../../plan/plans.ts";
import { loginOf, sshKeyOf } from "./machines.ts";
import type { StageOptions } from "./options.ts";

/** Sets up the witness, at the site that manages it. It comes after the cluster, so that a dead witness keeps no node from being repaired. */
export function buildWitness(
  { facts, site, witness: plan }: SitePlan,
  { parent, secret, after }: StageOptions & { readonly after: readonly Resource[] },
): void {
  if (plan === undefined) return;
  const args = { plan, ...loginOf(site.ssh, secret), privateKey: sshKeyOf(site, secret), secretValue: secret, after };
  new Witness(`${facts.name}-witness`, args, { parent });
}
