import type { OverlayReach, ReachedSite } from "../reach.ts";

/** A tailnet's policy file, as far as sites need it. https://tailscale.com/docs/reference/syntax/policy-file */
export interface TailnetPolicy {
  readonly hosts: Readonly<Record<string, string>>;
  readonly grants: readonly {
    readonly src: readonly string[];
    readonly dst: readonly string[];
    readonly ip: readonly string[];
  }[];
  /** Whoever loads the file has these tried: https://tailscale.com/docs/reference/syntax/policy-file#tests */
  readonly tests: readonly {
    readonly src: string;
    /** Without it, a ping that gets through counts as well. */
    readonly proto: "tcp";
    readonly accept: readonly string[];
    readonly deny: readonly string[];
  }[];
}

/** Nobody offers anything there: a port that stays closed. */
const closedPort = 22;

/** Who may reach what on a tailnet: ports that sites offer one another, and pings. Tailscale and Headscale read it alike. */
export function tailscalePolicy(sites: readonly ReachedSite[], reach: readonly OverlayReach[]): TailnetPolicy {
  const namesOf = ({ site, addresses }: ReachedSite): string[] =>
    Object.keys(addresses).map((node) => `${site}-${node}`);
  const hosts = sites.flatMap(({ site, addresses }) =>
    Object.entries(addresses).map(([node, address]) => [`${site}-${node}`, address] as const),
  );
  const others = (at: string): string[] =>
    sites.filter(({ site, isGuest }) => site !== at && !isGuest).flatMap(namesOf);
  const asked = sites
    .map((site) => ({ ...site, names: namesOf(site), ports: portsAt(site.site, reach) }))
    .filter(({ site, names, ports }) => names.length > 0 && ports.length > 0 && others(site).length > 0);
  const everybody = sites.flatMap(namesOf);
  return {
    hosts: Object.fromEntries(hosts),
    grants: [
      ...asked.map(({ site, names, ports }) => ({
        src: others(site),
        dst: names,
        ip: ports.map((port) => `tcp:${port}`),
      })),
      ...(everybody.length === 0 ? [] : [{ src: everybody, dst: everybody, ip: ["icmp:*"] }]),
    ],
    tests: asked.flatMap(({ site, names: [first = ""], ports }) =>
      others(site).map((src) => ({
        src,
        proto: "tcp",
        accept: ports.map((port) => `${first}:${port}`),
        deny: [`${first}:${closedPort}`],
      })),
    ),
  };
}

const portsAt = (site: string, reach: readonly OverlayReach[]): number[] =>
  [...new Set(reach.filter(({ at }) => at === site).map(({ port }) => port))].sort((a, b) => a - b);
