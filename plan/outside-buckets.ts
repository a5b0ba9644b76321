import type { KeptOutside } from "@isthmus/availability";
import type { SitePlan } from "./plans.ts";
import type { ServicePlan } from "./service-plans.ts";

/** The buckets that a service claims in a store that others run, with the place where that stands. */
export function outsideBuckets(
  { claims, providers }: Pick<ServicePlan, "claims" | "providers">,
  { services }: Pick<SitePlan, "services">,
): readonly KeptOutside[] {
  const at = services.find(({ instance }) => instance === providers.objectStore)?.offers.objectStore?.standsAt;
  if (at === undefined) return [];
  return claims.flatMap((claim) =>
    claim.capability === "objectStore" && claim.at === undefined
      ? [{ what: `the bucket ${claim.ask.bucket}`, at }]
      : [],
  );
}
