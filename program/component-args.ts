import { below } from "@isthmus/core";
import type { ServiceArgs, SiteArgs } from "@isthmus/core/components";
import { controlPlaneFacts } from "../plan/footprint.ts";
import type { SitePlan } from "../plan/plans.ts";
import { promisesOf } from "../plan/rules/promises.ts";
import type { ServicePlan } from "../plan/service-plans.ts";

/** What a site's component says of it, in the engine as in the view that policies have of a plan. */
export function siteArgs(plan: SitePlan): SiteArgs {
  const { site, facts } = plan;
  const exceptions = site.exceptions.map((exception, index) => ({
    ...exception,
    from: below(site.from, "exceptions", String(index)),
  }));
  // Whether routers encrypt what they pass between sites is not known.
  const encryptedWitnessUrl = plan.overlay?.provider === "routed" ? undefined : facts.witnessUrl;
  return {
    site: facts.name,
    topology: facts.topology,
    peers: facts.peers.map(({ name }) => name),
    controlPlane: controlPlaneFacts(plan),
    promises: promisesOf(plan),
    dnsRecords: plan.dnsRecords.map(({ name, type, ttl }) => ({ name, type, ttl })),
    ...(site.firewall === undefined || site.firewall === false ? {} : { firewall: true }),
    ...(exceptions.length === 0 ? {} : { exceptions }),
    ...(encryptedWitnessUrl === undefined ? {} : { encryptedWitnessUrl }),
    from: site.from,
  };
}

/** What a service's component says of it. */
export function serviceArgs(plan: ServicePlan, site: string): ServiceArgs {
  const { service, instance, namespace, footprint, claims, providers, privileges, from } = plan;
  const offers = waysIn(plan);
  return { service, instance, site, namespace, footprint, claims, providers, offers, privileges, from };
}

function waysIn({ offers }: ServicePlan): ServiceArgs["offers"] {
  const names = ["ingress/public", "ingress/private"] as const;
  return Object.fromEntries(names.filter((name) => name in offers).map((name) => [name, offers[name]]));
}
