import { below, quote, unknownPeerRule, type Finding } from "@isthmus/core";
import type { SitePlan } from "../plans.ts";

/** A backup store at a site that does not exist would count as safe from the loss of every site. */
export function checkStorePlaces(sites: readonly SitePlan[]): Finding[] {
  const names = sites.map(({ facts }) => facts.name);
  const stated = sites.flatMap(({ site, services }) => [
    { place: site.kubernetes.snapshots.s3?.standsAt, from: below(site.from, "kubernetes", "snapshots", "s3") },
    ...services.flatMap(({ offers: { backupStore }, from }) =>
      backupStore === undefined || backupStore.peer !== undefined ? [] : [{ place: backupStore.at, from }],
    ),
  ]);
  return stated
    .filter(({ place }) => place !== undefined && !names.includes(place))
    .map(({ place = "", from }) => ({
      rule: unknownPeerRule.id,
      at: below(from, "standsAt"),
      problem: `there is no site ${quote(place)}`,
      fix: `name one of the sites (${names.join(", ")}), or remove \`standsAt\` if the store is outside of all`,
    }));
}
