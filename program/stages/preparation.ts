import { Preparation } from "@isthmus/hosts/components";
import type { Resource } from "@pulumi/pulumi";
import type { SitePlan } from "../../plan/plans.ts";
import { sshKeyOf, type Machines } from "./machines.ts";
import type { StageOptions } from "./options.ts";

/** Prepares machines, where the stack file asks for it. Returns what all other work on machines waits for. */
export function buildPreparation(
  { facts, site, preparation: { hosts, vms } }: SitePlan,
  { parent, machines, secret }: StageOptions & { readonly machines: Machines },
): readonly Resource[] {
  if (hosts.length + vms.length === 0) return [];
  const privateKey = sshKeyOf(site, secret);
  return new Preparation(`${facts.name}-hosts`, { hosts, vms, machines, privateKey }, { parent }).complete;
}
