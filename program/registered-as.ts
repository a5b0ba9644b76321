import type { PlacedObject, ServicePlan } from "../plan/service-plans.ts";

/**
 * Whose resource an object is, and its name. One that serves a claim is a resource of who claims: when another ingress takes a route, it is
 * changed in place. As a resource of the ingress it was made anew, and then the old one deleted, which is the same object of the cluster.
 */
export function registeredAs(
  { instance }: Pick<ServicePlan, "instance">,
  { id, claimedBy }: Pick<PlacedObject, "id" | "claimedBy">,
): { readonly owner: string; readonly name: string } {
  return claimedBy === undefined ? { owner: instance, name: `${instance}-${id}` } : { owner: claimedBy, name: id };
}

/** The name of a PriorityClass' resource, which belongs to the site. */
export const priorityResourceName = ({ metadata }: Pick<PlacedObject["manifest"], "metadata">): string =>
  `${metadata.name}-priority`;
