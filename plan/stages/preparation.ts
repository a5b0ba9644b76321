import { mayRunOn, membersAt, unique, type SiteFacts } from "@isthmus/core";
import { planHost, planVmPreparation, type HostPlan, type VmPreparation } from "@isthmus/hosts";
import { overlayCidr } from "@isthmus/overlay";
import type { Model, SiteModel } from "../../config/load.ts";
import type { ServicePlan } from "../service-plans.ts";

/** What hosts need before they join. VMs get it from cloud-init; existing machines from this stage, or from their owner. */
export interface PreparationPlan {
  /** By node: programs that pods call on their host, beside those that k3s needs. */
  readonly programs: Readonly<Record<string, readonly string[]>>;
  /** The existing machines to prepare; none unless the stack file has `prepare`. */
  readonly hosts: readonly HostPlan[];
  /** Time servers and proxy of the VMs; likewise. */
  readonly vms: readonly VmPreparation[];
}

export function planPreparation(
  { site, facts }: { readonly site: SiteModel; readonly facts: SiteFacts },
  services: readonly ServicePlan[],
  model: Model,
): PreparationPlan {
  const programs = programsOfPods(facts, services);
  const { prepare, firewall, nodes } = site;
  if (prepare === undefined) return { programs, hosts: [], vms: [] };
  const direct = { except: withinFleet(site, model), nodes: nodes.map(({ address }) => address) };
  const ofFirewall = firewall === undefined ? [] : ["nft"];
  const { serveTime, ...settings } = prepare;
  const time = {
    servers: nodes.filter(({ name }) => serveTime.includes(name)),
    networks: Object.values(site.networks).map(({ cidr }) => cidr),
  };
  const hosts = nodes
    .filter(({ machine }) => machine?.prepared)
    .map((node) =>
      planHost(node, settings, { programs: [...(programs[node.name] ?? []), ...ofFirewall], direct, time }),
    );
  const vms = nodes
    .filter(({ vm }) => vm !== undefined)
    .map(({ name }) => planVmPreparation(name, settings, { direct, time }));
  return { programs, hosts, vms };
}

/** Names and networks that no HTTP proxy is asked for. */
function withinFleet({ kubernetes }: SiteModel, { fleet, sites }: Model): readonly string[] {
  const networks = sites.flatMap((site) => Object.values(site.networks).map(({ cidr }) => cidr));
  const { api, clusterCidr, serviceCidr } = kubernetes;
  return [fleet.domain, api.address, clusterCidr, serviceCidr, networks, overlayCidr(fleet.overlay) ?? []].flat();
}

function programsOfPods(site: SiteFacts, services: readonly ServicePlan[]): PreparationPlan["programs"] {
  const workloads = services
    .flatMap(({ footprint }) => footprint.workloads)
    .filter((workload) => workload.hostPrograms !== undefined && membersAt(workload, site.name) !== 0);
  const programs = site.topology.nodes.map((node) => {
    const here = workloads.filter((workload) => mayRunOn(workload, node));
    return [node.name, unique(here.flatMap(({ hostPrograms = [] }) => hostPrograms)).sort()] as const;
  });
  return Object.fromEntries(programs);
}
