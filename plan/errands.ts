import type { Beyond, Errand, PlacedService } from "@isthmus/availability";
import { familyOf, hostOfUrl, isPrivateAddress, referencesIn, unique, type SiteExports } from "@isthmus/core";
import type { SitePlan } from "./plans.ts";
import type { ServicePlan } from "./service-plans.ts";

/** The part of a site's plan that says how its machines reach the rest of the world. */
type Place = Pick<SitePlan, "site" | "facts" | "services">;

/** What a service has to do outside of its site: read off what is deployed for it. */
export function errandsOf(plan: ServicePlan, place: Place, sites: readonly Place[]): Errand[] {
  const offline = plan.footprint.workloads.flatMap((workload) => workload.undoneOffline ?? []);
  const isIngress = plan.offers["ingress/public"] ?? plan.offers["ingress/private"];
  return [
    ...offline.map((undone): Errand => ({ undone, needs: publicName(place) })),
    ...(plan.offers["ingress/public"] === undefined
      ? []
      : [{ undone: "the internet does not reach it", needs: ["internet"] } as const]),
    ...(isIngress === undefined
      ? []
      : [{ undone: "devices at the site do not find its names", needs: ["names"] } as const]),
    ...backups(plan, place, sites),
    ...stored(plan, place),
    ...watched(plan, sites),
    ...handedOn(plan, sites),
    ...followed(plan, sites),
  ];
}

/** What is left undone while something is away that a service goes on without, such as logins. */
export const errandsWithout = ({ workloads, providers }: Pick<PlacedService, "workloads" | "providers">): Errand[] =>
  workloads
    .flatMap(({ uses }) => uses)
    .flatMap(({ capability, without: undone }) => {
      const service = providers[capability];
      return undone === undefined || service === undefined ? [] : [{ undone, needs: [{ service, to: "write" }] }];
    });

/** The same for the cluster itself: nodes pull images, and servers bring snapshots away. */
export function errandsOfCluster(place: Place): Errand[] {
  const { registries, snapshots } = place.site.kubernetes;
  const mirrors = unique(Object.values(registries.mirrors).flat()).map(hostOfUrl);
  const ways =
    registries.fallback || mirrors.length === 0 ? [publicName(place)] : mirrors.map((host) => wayTo(host, place));
  // Any mirror that can still be reached is enough.
  const images = ways.toSorted((one, other) => one.length - other.length)[0] ?? [];
  const errands: Errand[] = [
    { undone: "nodes get no image that they have not got", needs: images },
    ...(snapshots.s3 === undefined
      ? []
      : [
          {
            undone: "snapshots of etcd stay on the servers",
            needs: wayToStore(snapshots.s3.endpoint, snapshots.s3.standsAt, place),
          },
        ]),
  ];
  return errands.filter(({ needs }) => needs.length > 0);
}

function backups(plan: ServicePlan, place: Place, sites: readonly Place[]): Errand[] {
  const provider = place.services.find(({ instance }) => instance === plan.providers.backupStore);
  const store = provider?.offers.backupStore;
  if (store === undefined) return [];
  const undone = `nothing is backed up to ${store.place}`;
  if (store.peer !== undefined) return atPeer({ site: store.peer, output: "objectStore", to: "write", undone }, sites);
  const needs = typeof store.endpoint === "string" ? wayToStore(hostOfUrl(store.endpoint), store.at, place) : [];
  return needs.length === 0 ? [] : [{ undone, needs }];
}

/** A store at another site counts as there as long as that site's cluster is. */
const wayToStore = (host: string, standsAt: string | undefined, place: Place): Beyond[] =>
  standsAt !== undefined && place.facts.peers.some(({ name }) => name === standsAt)
    ? [{ service: `${standsAt}/kubernetes`, to: "read" }]
    : wayTo(host, place);

/** Buckets outside of the cluster. */
function stored(plan: ServicePlan, place: Place): Errand[] {
  const provider = place.services.find(({ instance }) => instance === plan.providers.objectStore);
  const store = provider?.offers.objectStore;
  if (store?.standsAt === undefined || store.standsAt === place.facts.name) return [];
  const undone = `its buckets at ${store.standsAt} are out of reach`;
  const needs = wayToStore(hostOfUrl(store.endpoint), store.standsAt, place);
  return needs.length === 0 ? [] : [{ undone, needs }];
}

/** Sites whose measurements it fetches. */
const watched = (plan: ServicePlan, sites: readonly Place[]): Errand[] =>
  sitesRead(plan, "metrics.").flatMap((site) =>
    atPeer({ site, output: "metrics", to: "read", undone: `nothing is known of ${site}` }, sites),
  );

/** Sites that have buckets of its own, too. */
const handedOn = (plan: ServicePlan, sites: readonly Place[]): Errand[] =>
  sitesRead(plan, "objectStore.copies.").flatMap((site) =>
    atPeer({ site, output: "objectStore", to: "write", undone: `what changes in buckets waits for ${site}` }, sites),
  );

/** Sites of which its objects hold an output that begins so. */
const sitesRead = ({ objects }: ServicePlan, output: string): readonly string[] =>
  unique(
    objects.flatMap(({ manifest }) =>
      referencesIn(manifest).flatMap((leaf) => ("$peer" in leaf && leaf.output.startsWith(output) ? [leaf.$peer] : [])),
    ),
  );

/** Sites whose databases or registry it has a copy of. */
function followed({ footprint, offers }: ServicePlan, sites: readonly Place[]): Errand[] {
  const output = "registry" in offers ? "registry" : "databases";
  const copied = footprint.workloads.flatMap(({ follows }) => (follows?.leads === false ? [follows.site] : []));
  return unique(copied).flatMap((site) =>
    atPeer({ site, output, to: "write", undone: `what is written at ${site} does not arrive` }, sites),
  );
}

interface Visit {
  readonly site: string;
  readonly output: keyof SiteExports;
  readonly to: "read" | "write";
  readonly undone: string;
}

function atPeer({ site, output, to, undone }: Visit, sites: readonly Place[]): Errand[] {
  const peer = sites.find(({ facts }) => facts.name === site);
  const host = peer?.services.find(({ exports }) => exports[output] !== undefined);
  return host === undefined ? [] : [{ undone, needs: [{ service: `${site}/${host.instance}`, to }] }];
}

/** What it takes to reach a host by its name or address. */
function wayTo(host: string, place: Place): Beyond[] {
  if (familyOf(host) !== undefined) return isPrivateAddress(host) ? [] : ["internet"];
  return isOwnName(host, place) ? ["names"] : publicName(place);
}

/** Whether name servers of the internet know nothing of a name. */
export function isOwnName(host: string, { facts }: Pick<Place, "facts">): boolean {
  const [, ...zone] = facts.domain.split(".");
  return host.endsWith(`.${zone.join(".")}`) || privateZone.test(host);
}

/** Machines that ask name servers elsewhere, too, find public names without those of the site. */
function publicName({ site, facts }: Place): Beyond[] {
  const asked = facts.networks
    .filter(({ nodes }) => nodes.length > 0)
    .map(({ name }) => site.networks[name]?.dns ?? []);
  const askOutside =
    asked.length > 0 && asked.every((servers) => servers.some((address) => !isPrivateAddress(address)));
  return askOutside ? ["internet"] : ["internet", "names"];
}

/** Zones of private use: RFC 8375, ICANN's .internal, RFC 6762, and a common habit. */
const privateZone = /\.(home\.arpa|internal|local|lan)$/;
