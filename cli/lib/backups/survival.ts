import type { SiteFacts } from "@isthmus/core";

/** Where the copies of something are, and which loss of a site they survive. */
export interface Survival {
  /** The data itself and its backups. Replicas do not count: they repeat every mistake. */
  readonly copies: number;
  /** Where each stands, the data first: a site, or a place outside of all. Undefined: the stack files do not say. */
  readonly places: readonly (string | undefined)[];
  /** Whether a copy outlives the site; undefined if the stack files do not say where it stands. */
  readonly offSite: boolean | undefined;
}

export function survivalOf(places: Survival["places"], { name }: Pick<SiteFacts, "name">): Survival {
  const isElsewhere = places.some((place) => place !== undefined && place !== name);
  return { copies: places.length, places, offSite: isElsewhere || (places.includes(undefined) ? undefined : false) };
}

/** By the 3-2-1 rule: three copies, one of them off site. */
export function describeSurvival({ copies, places, offSite }: Survival): string {
  if (copies === 1) return `not met: one copy, lost with ${places[0] ?? "its store"}`;
  if (offSite === undefined) return `${copies} copies; the stack files do not say whether one is off site`;
  if (!offSite) return `not met: ${copies} copies, all lost with the site`;
  const where = places.map((place) => place ?? "not stated").join(", ");
  return `${copies >= 3 ? "met" : "one copy short"}: ${copies} copies (${where}), survives the loss of the site`;
}
