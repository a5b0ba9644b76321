import {
  addOnAlerts,
  below,
  longestPause,
  oldestSnapshot,
  podsDashboard,
  unique,
  type Alert,
  type Dashboard,
  type PeerFacts,
  type SiteFacts,
  type SiteNetwork,
  type SnapshotFacts,
} from "@isthmus/core";
import { kubeVipAlerts, kubeVipDashboard } from "@isthmus/k3s";
import { heartbeatUrl } from "@isthmus/hosts";
import type { ConfiguredService } from "../config/configured-service.ts";
import type { Model, SiteModel } from "../config/load.ts";
import type { SiteStatement } from "./plans.ts";

/** A site as services and rules see it: its settings without the parts that only machines need. */
export function siteFacts(site: SiteModel, model: Model): SiteFacts {
  const domainOf = (name: string): string => `${name}.${model.fleet.domain}`;
  // Two instances of a service are told of by the same rules, unless these name what is theirs.
  const alerts = unique(site.services.flatMap(alertsOf));
  const hasKubeVip = site.kubernetes.api.kind === "kube-vip";
  return {
    name: site.name,
    domain: domainOf(site.name),
    topology: { name: site.name, hosts: unique(site.nodes.map(({ host }) => host)), nodes: site.nodes },
    networks: networksOf(site),
    pools: Object.fromEntries(
      Object.entries(site.pools).map(([name, ends]) => [
        name,
        { name, ...ends, from: below(site.from, "pools", name) },
      ]),
    ),
    kubernetes: {
      version: site.kubernetes.version,
      podCidr: site.kubernetes.clusterCidr,
      serviceCidr: site.kubernetes.serviceCidr,
      flannel: site.kubernetes.flannel,
      localStorage: !site.kubernetes.disable.includes("local-storage"),
      snapshots: snapshotFacts(site.kubernetes.snapshots),
      ...(site.kubernetes.upgrade.drain && { drainSeconds: site.kubernetes.upgrade.drainSeconds }),
    },
    peers: model.sites
      .filter(({ name }) => name !== site.name)
      .map(({ name, nodes }) => ({ name, domain: domainOf(name), nodes: nodesOnOverlay(nodes) })),
    alerts: [...alerts, ...(hasKubeVip ? kubeVipAlerts : [])],
    ...(model.fleet.witness && { witnessUrl: heartbeatUrl(model.fleet.witness, site.name) }),
    scrapes: site.services.flatMap(({ service, instance, namespace, args }) =>
      service.scrape === undefined ? [] : [{ instance, namespace, ...service.scrape({ instance, namespace, args }) }],
    ),
    dashboards: [...unique(site.services.flatMap(dashboardsOf)), ...(hasKubeVip ? [kubeVipDashboard] : [])],
    namespaces: unique(site.services.map(({ namespace }) => namespace)).toSorted(),
  };
}

type Instance = Pick<ConfiguredService, "service" | "instance" | "namespace" | "args">;

/** Its own, or else the general one on its pods. */
function alertsOf({ service, ...instance }: Instance): readonly Alert[] {
  const pods = service.watched?.(instance);
  return service.alerts?.(instance) ?? (pods === undefined ? [] : addOnAlerts(pods));
}

/** Its own, or else the general one of its pods. */
function dashboardsOf({ service, ...instance }: Instance): readonly Dashboard[] {
  if (service.dashboard !== undefined) return [service.dashboard];
  const pods = service.watched?.(instance);
  return pods === undefined ? [] : [podsDashboard(instance.instance, pods)];
}

const nodesOnOverlay = (nodes: SiteModel["nodes"]): PeerFacts["nodes"] =>
  nodes.flatMap(({ name, overlayAddress: address }) => (address === undefined ? [] : [{ name, address }]));

const networksOf = ({ networks, nodes }: SiteModel): SiteNetwork[] =>
  Object.entries(networks).map(([name, { cidr }]) => {
    const inside = nodes.filter(
      ({ network, alsoIn = [] }) =>
        network === name || alsoIn.some((one) => one.network === name && one.address !== undefined),
    );
    return { name, cidr, nodes: inside.map((node) => node.name) };
  });

function snapshotFacts({ schedule, s3 }: SiteModel["kubernetes"]["snapshots"]): SnapshotFacts {
  return {
    // A schedule by which none ever comes is refused.
    pauseMinutes: longestPause(schedule) ?? Infinity,
    oldestMinutes: oldestSnapshot(schedule),
    stored: s3 !== undefined,
    ...(s3 && {
      store: {
        endpoint: `https://${s3.endpoint}`,
        region: s3.region,
        bucket: s3.bucket,
        folder: s3.folder,
        ...(s3.ca === undefined ? {} : { ca: s3.ca }),
      },
    }),
  };
}

/** What its stack file says besides: services without their definitions, which no plan holds. */
export function statementOf(site: SiteModel): SiteStatement {
  const { name, networks, hosts, ssh, kubernetes, pools, promises, exceptions, secrets, secretsFile, from } = site;
  const { firewall } = site;
  const services = site.services
    .filter(({ service }) => service.broughtByK3s === undefined)
    .map(({ instance, args, from: at }) => ({ instance, args, from: at }));
  const named = {
    ...(secretsFile === undefined ? {} : { secretsFile }),
    ...(firewall === undefined ? {} : { firewall }),
  };
  return { name, networks, hosts, ssh, kubernetes, pools, promises, exceptions, secrets, ...named, services, from };
}
