import { cidrRange, contains } from "@isthmus/core";
import type { Model, SiteModel } from "./load.ts";

type Networked = Pick<SiteModel, "networks">;

/** Whether sites meet on a network of their own. Their local ones may then have the same range, as those of most homes do. */
export const mayReuseRanges = ({ fleet: { overlay } }: Pick<Model, "fleet">): boolean =>
  overlay !== undefined && overlay.provider !== "routed";

/** Tells whether an address is in one of a site's own networks. */
export function isLocalTo({ networks }: Networked): (address: string) => boolean {
  const ranges = Object.values(networks).map(({ cidr }) => cidrRange(cidr));
  return (address) => ranges.some((range) => contains(range, address));
}

/** Tells whether an address means one machine at one site, and another at another. */
export function isReusedIn(model: Model): (address: string) => boolean {
  const sites = mayReuseRanges(model) ? model.sites.map(isLocalTo) : [];
  return (address) => sites.filter((isLocal) => isLocal(address)).length > 1;
}
