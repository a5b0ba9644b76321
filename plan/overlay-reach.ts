import { claimsOf } from "@isthmus/core";
import { witnessPort } from "@isthmus/hosts";
import type { OverlayReach, ReachedSite } from "@isthmus/overlay";
import type { SitePlan } from "./plans.ts";

/** What the overlay's rules call the place of the witness. */
export const thirdPlace = "third-place";

/** Who is on the overlay, and the ports that sites offer one another there: what its rules have to let through. */
export function overlayReach(sites: readonly SitePlan[]): {
  readonly sites: readonly ReachedSite[];
  readonly reach: readonly OverlayReach[];
} {
  const homes = sites.map(({ facts, overlay }) => ({
    site: facts.name,
    addresses: Object.fromEntries((overlay?.members ?? []).map(({ node, address }) => [node, address])),
  }));
  const reach = sites.flatMap(({ facts, services }) =>
    services.flatMap(({ instance, claims }) =>
      claimsOf("nodePort", claims)
        .filter(({ ask }) => ask.network === "overlay")
        .map(({ ask }) => ({ at: facts.name, port: ask.port, service: instance })),
    ),
  );
  const [witness] = sites.flatMap((site) => site.witness ?? []);
  if (witness === undefined) return { sites: homes, reach };
  return {
    sites: [...homes, { site: thirdPlace, addresses: { witness: witness.overlay }, isGuest: true }],
    reach: [...reach, { at: thirdPlace, port: witnessPort, service: "watchdog" }],
  };
}
