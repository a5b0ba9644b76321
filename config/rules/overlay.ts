import {
  below,
  cidrRange,
  contains,
  keyText,
  nodePorts,
  overlap,
  rangeBetween,
  usableRange,
  type Finding,
} from "@isthmus/core";
import { overlayCidr, overlayProviders } from "@isthmus/overlay";
import { fleetFile } from "../files.ts";
import type { Model, SiteModel } from "../load.ts";
import { defineRule } from "../rules.ts";
import { addressOutsideNetworkRule, outside, poolText, type Pool } from "./addresses.ts";

const poolNeedsLayer2Rule = defineRule({
  id: "pool-needs-layer-2",
  severity: "high",
  summary: "Pools are in networks that carry ARP.",
  fix: "Take the pool from one of the site's `networks`; other sites reach ports of nodes, with `reach: { network: overlay, port: PORT }`.",
  docs: "docs/guide/reach-between-sites.md#from-a-pool-on-the-overlay",
  needsWhole: [],
});

const routerMissingRule = defineRule({
  id: "router-missing",
  severity: "high",
  summary: "Where routers join the sites, each network with nodes names its router.",
  fix: "Add `gateway` to the network, or choose another `overlay.provider`.",
  docs: "docs/guide/overlay.md#routers",
  needsWhole: ["networks"],
});

/** Nodes have addresses on the overlay where there is one, and nothing else of a site is there. */
export function checkOverlay({ fleet, sites }: Model): Finding[] {
  return sites.flatMap((site) =>
    fleet.overlay?.provider === "routed"
      ? [...addressesOfTheirOwn(site), ...withoutRouter(site)]
      : [...nodeAddresses(site, overlayCidr(fleet.overlay)), ...overlayPools(site, fleet.overlay)],
  );
}

/** Routers pass on what is sent to a node's own address: it has no other one for that. */
function addressesOfTheirOwn({ nodes }: SiteModel): Finding[] {
  return nodes.flatMap(({ overlayAddress: stated, address, from }) => {
    if (stated === undefined || stated === address) return [];
    const at = below(from, "overlay");
    const problem = `"${stated}" is an overlay address, and routers join the sites: others reach this node at ${address}`;
    return [{ rule: addressOutsideNetworkRule.id, at, problem, fix: `remove ${keyText(at)}` }];
  });
}

/** What is sent to another site leaves by the router of the network. */
function withoutRouter({ name: site, networks, nodes, from }: SiteModel): Finding[] {
  return Object.entries(networks).flatMap(([name, { gateway }]) => {
    const first = nodes.find(({ network }) => network === name);
    if (first === undefined || gateway !== undefined) return [];
    const at = below(from, "networks", name);
    const problem = `network "${name}" has no gateway, and routers join the sites: nobody says which one leads from ${first.name} to the others`;
    return [
      { rule: routerMissingRule.id, at, problem, fix: `add \`gateway\`, the address of the router of ${site} there` },
    ];
  });
}

function nodeAddresses({ nodes }: SiteModel, overlay: string | undefined): Finding[] {
  const range = overlay === undefined ? undefined : usableRange(overlay);
  return nodes.flatMap(({ overlayAddress: address, from }) => {
    if (address === undefined || (range !== undefined && contains(range, address))) return [];
    const at = below(from, "overlay");
    if (overlay !== undefined) return [outside(address, at, [overlay])];
    const problem = `"${address}" is an overlay address, and the fleet has no overlay`;
    const fix = `add \`overlay\` to ${fleetFile}, or remove ${keyText(at)}`;
    return [{ rule: addressOutsideNetworkRule.id, at, problem, fix }];
  });
}

/**
 * An address that a load balancer announces is on no interface. ZeroTier sends an ARP query only to members that have the
 * address asked for on theirs, and to active bridges, and Tailscale carries no ARP: nobody would ever be asked for it.
 * https://github.com/zerotier/ZeroTierOne/blob/36b4659f77bc480fdc510304bc53f009fde5d629/node/Switch.cpp#L381-L391 and
 * osdep/LinuxEthernetTap.cpp, scanMulticastGroups.
 */
function overlayPools(site: SiteModel, overlay: Model["fleet"]["overlay"]): Finding[] {
  if (overlay === undefined || overlay.provider === "routed") return [];
  // Where a network of the site overlaps the overlay, that is told.
  const onSite = (pool: Pool): boolean =>
    Object.values(site.networks).some((network) => overlap(rangeBetween(pool), cidrRange(network.cidr)));
  return Object.entries(site.pools)
    .filter(([, pool]) => overlap(rangeBetween(pool), cidrRange(overlay.cidr)) && !onSite(pool))
    .map(([name, pool]) => ({
      rule: poolNeedsLayer2Rule.id,
      at: below(site.from, "pools", name),
      problem: `"${poolText(pool)}" is on the overlay, where nothing can announce it: ${overlayProviders[overlay.provider].whyNoPools}`,
      fix: `set ${keyText(below(site.from, "pools", name))} to a range in a network of the site, or remove it: other sites reach a service at a port on the nodes' overlay addresses, \`services.NAME.reach: { network: overlay, port: ${nodePorts.first + 10} }\``,
    }));
}
