import {
  addressAfter,
  cidrRange,
  prefixLength,
  unique,
  type Admission,
  type Caller,
  type CapabilityName,
  type Manifest,
  type SiteFacts,
} from "@isthmus/core";
import type { PlacedObject, ServicePlan } from "./service-plans.ts";

/**
 * Services with the NetworkPolicies of their namespaces: pods reach those of their own, and nobody else reaches them but who is
 * stated (`admits`). What pods may call is left open: docs/decisions/0025-who-is-let-in.md.
 */
export function withNetworkPolicies(services: readonly ServicePlan[], site: SiteFacts): readonly ServicePlan[] {
  return services.map((service) => ({
    ...service,
    objects: [...policiesOf(service, services, site), ...service.objects],
  }));
}

function policiesOf(service: ServicePlan, services: readonly ServicePlan[], site: SiteFacts): PlacedObject[] {
  const { footprint, releases, partOfK3s, admits: named } = service;
  const isOpen = named === undefined && footprint.callersNotKnown === true;
  const jobs = service.objects.filter(({ manifest }) => ["Job", "CronJob"].includes(manifest.kind));
  if (isOpen || partOfK3s || footprint.workloads.length + releases.length + jobs.length === 0) return [];
  const all = { podSelector: {} };
  const within = named === "anybody" ? {} : { from: [all, ...(named ?? []).map(ofNamespace)] };
  const admitting = [
    ...footprint.workloads.map(({ name, selector, admits = [] }) => ({ name, selector, admits })),
    ...(footprint.admits ?? []).map(({ name, selector, ...admission }) => ({ name, selector, admits: [admission] })),
  ];
  const admitted = admitting.flatMap(({ name, selector, admits }) => {
    const ingress = admits.flatMap((admission) => ruleOf(admission, { service, services, site }));
    const podSelector = { matchLabels: selector };
    // Each says who else of the namespace may come: it is there some time before the last one, and after it when they go.
    return ingress.length === 0
      ? []
      : [policy(service, `admit-${name}`, { podSelector, ingress: [within, ...ingress] })];
  });
  // The last one is that of all pods, so that nobody is turned away who is let in a moment later: the API server's calls to webhooks end
  // a run. One after the other, as what comes after all of them would multiply the engine's ways through them (program/waits.ts).
  const inTurn = [...admitted, policy(service, "own-namespace", { ...all, ingress: [within] })];
  return inTurn.map((one, index) => ({
    ...one,
    after: inTurn
      .slice(0, index)
      .slice(-1)
      .map(({ id }) => `object/${id}`),
  }));
}

interface Policy {
  readonly podSelector: object;
  readonly ingress: readonly object[];
}

function policy(
  { instance, namespace, from }: ServicePlan,
  name: string,
  { podSelector, ingress }: Policy,
): PlacedObject {
  const manifest: Manifest = {
    apiVersion: "networking.k8s.io/v1",
    kind: "NetworkPolicy",
    // Two services may stand in one namespace.
    metadata: { name: `isthmus-${instance}-${name}`, namespace },
    spec: { podSelector, policyTypes: ["Ingress"], ingress },
  };
  return { id: `network-${name}`, from, holdsData: false, manifest };
}

interface Around {
  readonly service: ServicePlan;
  readonly services: readonly ServicePlan[];
  readonly site: SiteFacts;
}

/** None where all who could call are capabilities that nobody is at the other side of. */
function ruleOf({ port, protocol = "TCP", from, labelled }: Admission, around: Around): object[] {
  const ports = port === undefined ? {} : { ports: [{ protocol, port }] };
  if (from.some((caller) => caller === "anybody" || (isOfNodes(caller) && around.site.kubernetes.cni === "other")))
    return [ports];
  const peers = from
    .flatMap((caller) => peersOf(caller, around))
    .map((peer) => (labelled === undefined ? peer : { ...peer, podSelector: { matchLabels: labelled } }));
  // An empty list of peers would let everybody in.
  return peers.length === 0 ? [] : [{ ...ports, from: peers }];
}

/** Of another CNI it is not known by which addresses they come, and some take no address for that of a node. */
const isOfNodes = (caller: Caller): boolean => caller === "apiServer" || caller === "nodes";

function peersOf(caller: Caller, around: Around): readonly object[] {
  if (caller === "anybody") return [];
  if (caller === "apiServer" || caller === "nodes") return nodePeers(around.site);
  return unique(otherSide(caller, around)).map(ofNamespace);
}

const ofNamespace = (namespace: string) => ({
  namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": namespace } },
});

/** Namespaces of those who use a capability of the service, or of who provides it: the one that the service uses, else all. */
function otherSide(capability: CapabilityName, { service, services }: Around): readonly string[] {
  const { instance, providers, offers } = service;
  const others = services.filter((other) => other.instance !== instance);
  const called =
    capability in offers
      ? others.filter((other) => other.providers[capability] === instance)
      : others.filter(
          (other) => other.instance === (providers[capability] ?? other.instance) && capability in other.offers,
        );
  return called.map(({ namespace }) => namespace);
}

/** Each node has so large a network for its pods: https://github.com/k3s-io/k3s/blob/v1.34.3%2Bk3s1/pkg/daemons/control/server.go (kube-controller-manager's default) */
const prefixOfNode = 24;

/** Parts are given out one after the other, also to a node in the place of another; etcd takes no object above 1.5 MiB. */
const mostNodes = 4096;

/**
 * Processes of nodes, the API server among them, as pods of other nodes see them: by the first address of their node's own part of
 * the pods' network, which no pod ever has. Those of all parts are listed, so that a node that joins is let in at once. With `host-gw`
 * nodes have their own addresses.
 */
function nodePeers({ kubernetes: { cni, podCidr }, networks }: SiteFacts): readonly object[] {
  if (cni === "flannel-host-gw")
    return networks.filter(({ nodes }) => nodes.length > 0).map(({ cidr }) => ({ ipBlock: { cidr } }));
  const { first } = cidrRange(podCidr);
  const count = Math.min(2 ** Math.max(0, prefixOfNode - prefixLength(podCidr)), mostNodes);
  return Array.from({ length: count }, (_, index) => ({
    ipBlock: { cidr: `${addressAfter(first, index * 2 ** (32 - prefixOfNode)).toString()}/32` },
  }));
}
