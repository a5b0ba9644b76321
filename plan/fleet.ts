import { assess } from "@isthmus/availability";
import type { Finding } from "@isthmus/core";
import type { Fleet } from "../config/fleet-schema.ts";
import type { Model } from "../config/load.ts";
import { isReusedIn } from "../config/reused-ranges.ts";
import { checkAddresses } from "../config/rules/addresses.ts";
import { checkClusterNetworks } from "../config/rules/cluster-networks.ts";
import { checkFirewall } from "../config/rules/firewall.ts";
import { checkLabels } from "../config/rules/labels.ts";
import { checkNetworks } from "../config/rules/networks.ts";
import { checkNodeNetworks } from "../config/rules/node-networks.ts";
import { checkNodes } from "../config/rules/nodes.ts";
import { checkOverlay } from "../config/rules/overlay.ts";
import { checkController } from "../config/rules/overlay-controller.ts";
import { checkPreparation } from "../config/rules/preparation.ts";
import { checkState } from "../config/rules/state.ts";
import { bind } from "./bindings.ts";
import { withBackupsElsewhere } from "./backups-elsewhere.ts";
import { claimsAt } from "./claims-elsewhere.ts";
import { claimRecords, dnsRecords } from "./dns.ts";
import type { DnsRecord } from "./dns-record.ts";
import { viewFrom } from "./dns-view.ts";
import { footprintOf } from "./footprint.ts";
import { linksOf } from "./links.ts";
import { namesOnHosts } from "./names-on-hosts.ts";
import type { FleetPlan, SitePlan } from "./plans.ts";
import { namesToPublish } from "./published-names.ts";
import { checkApiAddress } from "./rules/api-address.ts";
import { checkBudget } from "./rules/budget.ts";
import { checkClaims } from "./rules/claims.ts";
import { checkDisks } from "./rules/disks.ts";
import { checkLeaders } from "./rules/leaders.ts";
import { checkLinks } from "./rules/links.ts";
import { checkNames } from "./rules/names.ts";
import { checkPromises } from "./rules/promises.ts";
import { checkReach } from "./rules/reach.ts";
import { checkResolvers } from "./rules/resolvers.ts";
import { checkReusedRanges } from "./rules/reused-ranges.ts";
import { checkRollouts } from "./rules/rollouts.ts";
import { checkSharedNames } from "./rules/shared-names.ts";
import { checkStartCircles } from "./rules/start-circles.ts";
import { checkStateName } from "./rules/state-name.ts";
import { checkStorePlaces } from "./rules/store-places.ts";
import { checkWitness } from "./rules/witness.ts";
import { withController } from "./overlay-controller.ts";
import { neededSecrets } from "./secrets.ts";
import { planServices } from "./service-plans.ts";
import { leadingTo } from "./shared-names.ts";
import { siteFacts, statementOf } from "./site-facts.ts";
import { planSiteCluster } from "./stages/cluster.ts";
import { planFirewall } from "./stages/firewall.ts";
import { planSiteMachines } from "./stages/machines.ts";
import { planOverlay, type OverlayPlan } from "./stages/overlay.ts";
import { planPreparation } from "./stages/preparation.ts";
import { planSiteServices, type NamesToTell, type StatedSite } from "./stages/services.ts";
import { witnessOf } from "./witness.ts";

/** Plans all sites together, as they share networks and names, and keep each other's backups. */
export function planFleet(model: Model): FleetPlan {
  const alone = model.sites.map((site) => {
    const facts = siteFacts(site, model);
    return { name: site.name, site, facts, services: site.services, bindings: bind(site.services, facts) };
  });
  const bound = alone.map((one) => withBackupsElsewhere(one, alone));
  const stated = bound.map((one): StatedSite => ({
    ...one,
    ...planServices({ ...one, fromElsewhere: claimsAt(one, bound) }),
  }));
  const ofServices = stated.map(({ facts, plans }) => ({
    name: facts.name,
    records: leadingTo(facts.name, model.fleet.names, claimRecords(facts, plans)),
  }));
  const named = stated.map((one) => {
    const overlay = model.fleet.overlay && planOverlay(model.fleet.overlay, one.facts, one.site);
    return {
      ...{ stated: one, overlay, name: one.facts.name, services: one.plans },
      records: recordsAt(one, overlay, model.fleet.names),
    };
  });
  const planned = named.map((one) =>
    planSite(one, model, {
      known: viewFrom(one.stated.site, ofServices),
      all: viewFrom(one.stated.site, named),
      published: namesToPublish(one.name, model.fleet.names, named),
    }),
  );
  const sites = withController(
    planned.map(({ plan }) => plan),
    model.fleet.overlay,
  );
  const unfinished = new Set(planned.flatMap(({ plan, findings }) => (findings.length > 0 ? [plan.facts.name] : [])));
  const footprint = footprintOf(sites);
  const assessments = assess(footprint);
  const findings = [
    ...checkState(model),
    ...checkStateName(model, sites),
    ...checkStorePlaces(sites),
    ...checkNetworks(model),
    ...checkClusterNetworks(model),
    ...checkOverlay(model),
    ...checkController(model),
    ...checkFirewall(model),
    ...checkPreparation(model),
    ...checkAddresses(model),
    ...checkNodes(model),
    ...checkNodeNetworks(model),
    ...checkLabels(model),
    ...planned.flatMap((one) => one.findings),
    ...checkClaims(sites, model.fleet.names, isReusedIn(model)),
    ...checkReusedRanges(model, sites),
    ...checkSharedNames(model.fleet, sites),
    ...checkLeaders(sites),
    ...checkNames(sites),
    ...sites.flatMap(checkResolvers),
    ...checkLinks(sites, unfinished),
    ...checkReach(sites, model.fleet.overlay !== undefined),
    ...checkWitness(model, sites),
    ...checkBudget(sites, footprint),
    ...checkDisks(sites, footprint),
    ...checkRollouts(sites, footprint),
    ...checkStartCircles(sites),
    ...checkPromises(sites, footprint, assessments),
  ];
  return { model, sites, footprint, assessments, findings };
}

/** Every name of a site that leads there. */
function recordsAt(
  { site, facts, plans: services }: StatedSite,
  overlay: OverlayPlan | undefined,
  names: Fleet["names"],
): readonly DnsRecord[] {
  const api = site.kubernetes.api.address;
  return leadingTo(facts.name, names, dnsRecords({ facts, api, overlay, services }));
}

interface NamedPlan {
  readonly stated: StatedSite;
  readonly overlay: OverlayPlan | undefined;
  readonly records: readonly DnsRecord[];
}

function planSite(
  { stated, overlay, records }: NamedPlan,
  model: Model,
  names: NamesToTell,
): { plan: SitePlan; findings: readonly Finding[] } {
  const { facts } = stated;
  // What runs there is planned first: hosts are prepared for it.
  const services = planSiteServices(stated, names);
  const preparation = planPreparation(stated, services.plan, model);
  const cluster = planSiteCluster(stated.site, {
    names: namesOnHosts(stated.site, stated.plans, names.all),
    services: stated.plans,
    chartMirror: model.fleet.chartMirror,
  });
  const firewall = planFirewall({ ...model, site: stated.site, services: services.plan });
  const machines = planSiteMachines(stated.site, facts.domain, { services: services.plan, firewall, preparation });
  const witness = witnessOf(stated.site, model);
  const plan: SitePlan = {
    site: statementOf(stated.site),
    facts,
    machines: machines.plan,
    preparation,
    ...(overlay === undefined ? {} : { overlay }),
    ...(firewall === undefined ? {} : { firewall }),
    cluster: cluster.plan,
    services: services.plan,
    ...(witness === undefined ? {} : { witness }),
    dnsRecords: records,
    links: linksOf(services.plan),
    secrets: neededSecrets(stated.site, services.plan, { overlay, witness }),
  };
  // VMs that stand apart are told once.
  const api = machines.findings.length > 0 ? [] : checkApiAddress(plan);
  return { plan, findings: [...machines.findings, ...cluster.findings, ...api, ...services.findings] };
}
