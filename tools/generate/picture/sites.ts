import { claimsOf } from "@isthmus/core";
import { overlayCidr, providerOf } from "@isthmus/overlay";
import type { FleetPlan, SitePlan } from "../../../plan/plans.ts";
import type { ServicePlan } from "../../../plan/service-plans.ts";
import type { PicturedLink, PicturedService, PicturedSite } from "./fleet.ts";

/** The sites of a plan as the picture shows them. */
export function picturedSites({ sites }: FleetPlan): PicturedSite[] {
  return sites.map(picturedSite);
}

/** What joins the sites, or `undefined` where there is one site or no overlay. */
export function picturedLink({ model, sites }: FleetPlan): PicturedLink | undefined {
  const { overlay } = model.fleet;
  if (overlay === undefined || sites.length < 2) return undefined;
  // `links` itself only passes on what the others use.
  const services = new Set(sites.flatMap(({ links }) => links.map(({ service }) => service)));
  services.delete("links");
  const label = [providerOf(overlay)?.title ?? "routers", overlayCidr(overlay)]
    .filter((part) => part !== undefined)
    .join(" ");
  return { overlay: label, services: [...services] };
}

function picturedSite({ site, facts, services }: SitePlan): PicturedSite {
  return {
    name: facts.name,
    nodes: facts.topology.nodes,
    networks: Object.entries(site.networks).map(([name, { cidr }]) => `${name} ${cidr}`),
    apiAddress: site.kubernetes.api.address,
    services: services.filter(({ footprint }) => footprint.workloads.length > 0).map(picturedService),
  };
}

function picturedService({ instance, claims, offers }: ServicePlan): PicturedService {
  const addresses = claimsOf("loadBalancer", claims).map(({ ask }) => ask);
  const ports = claimsOf("nodePort", claims).map(({ ask }) => ask);
  const routes = [...claimsOf("ingress/public", claims), ...claimsOf("ingress/private", claims)];
  const where = { overlay: "on the overlay", site: "of each node" } as const;
  return {
    name: instance,
    offers: Object.keys(offers),
    addresses: [
      ...addresses.flatMap(({ address }) => address ?? []),
      ...ports.map(({ network, port }) => `port ${port} ${where[network]}`),
    ],
    hostNames: [
      ...[...addresses, ...ports].flatMap(({ hostName }) => hostName ?? []),
      ...routes.map(({ ask }) => ask.host),
    ],
  };
}
