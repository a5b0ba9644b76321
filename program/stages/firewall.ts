import { Firewall } from "@isthmus/firewall/components";
import type { Resource } from "@pulumi/pulumi";
import type { SitePlan } from "../../plan/plans.ts";
import { sshKeyOf, type Machines } from "./machines.ts";
import type { StageOptions } from "./options.ts";

export interface FirewallOptions extends StageOptions {
  readonly machines: Machines;
  /** The preparation of the machines, which installs nftables. */
  readonly prepared: readonly Resource[];
  /** Machines that join the overlay in the same run. */
  readonly joined?: Resource | undefined;
}

/** Lets nodes in where other nodes need them, before any joins. Returns what the cluster waits for. */
export function buildFirewall(
  { facts, firewall: plan, site }: SitePlan,
  { parent, machines, secret, joined, prepared }: FirewallOptions,
): readonly Resource[] {
  if (plan === undefined) return prepared;
  const privateKey = sshKeyOf(site, secret);
  // Who is to come in by the overlay alone has to be there first.
  const after = joined === undefined || plan.over === undefined ? prepared : [joined];
  return [new Firewall(`${facts.name}-firewall`, { plan, machines, privateKey, after }, { parent }).complete];
}
