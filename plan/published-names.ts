import { claimsOf, familyOf, hostsOfRoute, isInZone, unique, type PublishedZones } from "@isthmus/core";
import type { Fleet } from "../config/fleet-schema.ts";
import type { DnsRecord } from "./dns-record.ts";
import type { PlacedObject, ServicePlan } from "./service-plans.ts";
import { leadersOf, sharedAs } from "./shared-names.ts";

/** A site with its names, as the fleet has them. */
export interface NamedSite {
  readonly name: string;
  readonly records: readonly DnsRecord[];
  readonly services: readonly Pick<ServicePlan, "publishes">[];
}

/**
 * The names that a site writes into zones. Each has one writer in the fleet, or two would take it from each other: one that lists
 * sites is written, with all of its addresses, by the first of them that writes into its zone.
 */
export function namesToPublish(site: string, names: Fleet["names"], sites: readonly NamedSite[]): readonly DnsRecord[] {
  return sites.flatMap(({ name: owner, records }) =>
    records.filter((record) => {
      const shared = sharedAs(record, names);
      if (shared === undefined || "follows" in shared) return owner === site;
      return leadersOf(shared).find((leader) => writes(leader, record, sites)) === site;
    }),
  );
}

const writes = (site: string, record: DnsRecord, sites: readonly NamedSite[]): boolean =>
  sites.some(
    ({ name, services }) =>
      name === site && services.some(({ publishes }) => isInZones(record, publishes?.zones ?? [])),
  );

const isInZones = ({ name }: Pick<DnsRecord, "name">, zones: readonly string[]): boolean =>
  zones.some((zone) => isInZone(name, zone));

/** Services that write into zones, each with the names that are in them. */
export function withPublishedNames(
  services: readonly ServicePlan[],
  records: readonly DnsRecord[],
): readonly ServicePlan[] {
  const publicHosts = new Set(
    services.flatMap(({ claims }) => claimsOf("ingress/public", claims).flatMap(({ ask }) => hostsOfRoute(ask))),
  );
  return services.map((service) => {
    const endpoints =
      service.publishes === undefined
        ? []
        : [...endpointsIn(service.publishes, records, publicHosts), ...tunnelled(service, services)];
    return endpoints.length === 0
      ? service
      : { ...service, objects: [...service.objects, written(service, endpoints)] };
  });
}

interface Endpoint {
  readonly dnsName: string;
  readonly recordType: string;
  readonly recordTTL: number;
  readonly targets: readonly string[];
  readonly providerSpecific?: readonly { readonly name: string; readonly value: string }[];
}

/** Names behind a tunnel mean something to Cloudflare's proxy only, whose records have the automatic TTL, 1. */
function tunnelled({ offers: { dnsZones } }: ServicePlan, services: readonly ServicePlan[]): readonly Endpoint[] {
  if (dnsZones === undefined || !("cloudflare" in dnsZones.server)) return [];
  const providerSpecific = [{ name: "external-dns.alpha.kubernetes.io/cloudflare-proxied", value: "true" }];
  return services.flatMap(({ claims, providers }) => {
    const tunnel = services.find(({ instance }) => instance === providers["ingress/public"])?.offers["ingress/public"]
      ?.tunnel;
    if (tunnel === undefined) return [];
    return claimsOf("ingress/public", claims)
      .flatMap(({ ask }) => hostsOfRoute(ask))
      .filter((name) => isInZones({ name }, dnsZones.zones))
      .map((dnsName) => ({ dnsName, recordType: "CNAME", recordTTL: 1, targets: [tunnel], providerSpecific }));
  });
}

function endpointsIn(
  { zones, leadsTo }: PublishedZones,
  records: readonly DnsRecord[],
  publicHosts: ReadonlySet<string>,
): readonly Endpoint[] {
  // Not every server is asked for SRV records by ExternalDNS, which would then write them again each minute.
  const addresses = records.filter((record) => record.type !== "SRV" && isInZones(record, zones));
  return unique(addresses.map(({ name }) => name)).flatMap((name) => {
    const own = addresses.filter((record) => record.name === name);
    const targets = publicHosts.has(name) && leadsTo !== undefined ? leadsTo : own.map(({ value }) => value);
    return unique(targets.map(typeOf)).map((recordType) => ({
      dnsName: name,
      recordType,
      recordTTL: own[0]?.ttl ?? 60,
      targets: unique(targets.filter((target) => typeOf(target) === recordType)).sort(),
    }));
  });
}

const types = { ipv4: "A", ipv6: "AAAA", name: "CNAME" } as const;
const typeOf = (target: string): string => types[familyOf(target) ?? "name"];

/** https://github.com/kubernetes-sigs/external-dns/blob/v0.21.0/docs/sources/crd.md */
const written = ({ instance, namespace, from }: ServicePlan, endpoints: readonly Endpoint[]): PlacedObject => ({
  id: "names",
  after: [`release/${instance}`],
  from,
  holdsData: false,
  manifest: {
    apiVersion: "externaldns.k8s.io/v1alpha1",
    kind: "DNSEndpoint",
    metadata: { name: instance, namespace },
    spec: { endpoints },
  },
});
