import type { Node } from "@isthmus/core";
import type { PrepareSettings } from "./settings.ts";

/** The nodes of a site that serve time, and the networks that they answer. */
export interface SiteTime {
  readonly servers: readonly Pick<Node, "name" | "address">[];
  readonly networks: readonly string[];
}

export interface TimePlan {
  /** The NTP servers that the machine follows. None: those of its distribution. */
  readonly timeServers: readonly string[];
  /** Only for a machine that serves time. `peers`: the addresses of the others that do. */
  readonly servesTime?: { readonly networks: readonly string[]; readonly peers: readonly string[] };
}

/** Where nodes serve time, only they ask outside, so that the site agrees on one time even if that is wrong. */
export function planTime(
  node: string,
  { timeServers }: Pick<PrepareSettings, "timeServers">,
  { servers, networks }: SiteTime = { servers: [], networks: [] },
): TimePlan {
  if (servers.length === 0) return { timeServers };
  const peers = servers.filter(({ name }) => name !== node).map(({ address }) => address);
  return peers.length === servers.length ? { timeServers: peers } : { timeServers, servesTime: { networks, peers } };
}

/**
 * What chrony needs to serve time. In orphan mode, servers that have no source agree on one of their clocks:
 * https://chrony-project.org/doc/4.3/chrony.conf.html#local
 */
export function chronyDirectives({ servesTime }: TimePlan): readonly string[] {
  if (servesTime === undefined) return [];
  return [
    ...servesTime.networks.map((network) => `allow ${network}`),
    ...servesTime.peers.map((peer) => `server ${peer} iburst`),
    "local stratum 10 orphan",
  ];
}
