import { unique, type Admission, type Caller, type CapabilityName, type Manifest } from "@isthmus/core";
import { cniOf } from "./cni.ts";
import type { PlacedObject, ServicePlan } from "./service-plans.ts";

/**
 * Services with the NetworkPolicies of their namespaces: pods reach those of their own, and nobody else reaches them but who is
 * stated (`admits`). What pods may call is left open: docs/decisions/0025-who-is-let-in.md.
 */
export function withNetworkPolicies(services: readonly ServicePlan[]): readonly ServicePlan[] {
  return services.map((service) => ({
    ...service,
    objects: [...policiesOf(service, services), ...service.objects],
  }));
}

function policiesOf(service: ServicePlan, services: readonly ServicePlan[]): PlacedObject[] {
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
    const ingress = admits.flatMap((admission) => ruleOf(admission, { service, services }));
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
}

/** None where all who could call are capabilities that nobody is at the other side of. */
function ruleOf({ port, protocol = "TCP", from, labelled }: Admission, around: Around): object[] {
  const ports = port === undefined ? {} : { ports: [{ protocol, port }] };
  if (from.some((caller) => caller === "anybody" || (isOfNodes(caller) && nodesComeFrom(around) === undefined)))
    return [ports];
  const peers = from
    .flatMap((caller) => peersOf(caller, around))
    .map((peer) => (labelled === undefined ? peer : { ...peer, podSelector: { matchLabels: labelled } }));
  // An empty list of peers would let everybody in.
  return peers.length === 0 ? [] : [{ ...ports, from: peers }];
}

/** Of some CNIs it is not known by which addresses they come, and some take no address for that of a node. */
const nodesComeFrom = ({ services }: Around): readonly string[] | undefined => cniOf(services)?.offer.nodesComeFrom;

const isOfNodes = (caller: Caller): boolean => caller === "apiServer" || caller === "nodes";

function peersOf(caller: Caller, around: Around): readonly object[] {
  if (caller === "anybody") return [];
  if (caller === "apiServer" || caller === "nodes")
    return (nodesComeFrom(around) ?? []).map((cidr) => ({ ipBlock: { cidr } }));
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
