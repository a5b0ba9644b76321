import { cidrRange, podSubnetCount, podSubnetStart } from "@isthmus/core";
import type { CalledService, MonitorFacts, ServiceFacts } from "../facts.ts";
import { k3sApis, keptServices } from "../k3s-objects.ts";
import { isLetIn, policiesAt, type Called, type Caller } from "../let-in.ts";
import { calledAtRunTime } from "../notes.ts";
import { selects } from "../../../../policy/subjects/selects.ts";
import { runningPods, type RunningPods } from "../running-pods.ts";
import { byOwner, everything, type Owned, type RenderedSite } from "../site.ts";
import type { Breach, Law } from "./law.ts";

export const callersLetIn: Law = {
  id: "callers-let-in",
  sentence:
    "Network policies let in who has to connect: the API server to webhooks and its further APIs, ingresses to what is behind routes, Prometheus to what it measures, and anybody to addresses and ports of nodes.",
  fix: "State who connects under `admits` of the workload, with the port of its pods.",
  breaches: (site) => {
    const policies = policiesAt(site);
    const found = callsAt(site)
      .filter(({ callers, called }) => !callers.every((caller) => isLetIn(policies, caller, called)))
      .map(({ release, at, who, called: { port, namespace } }): Breach => {
        return { release, at, problem: `${who} is turned away from port ${port} of the pods in ${namespace}` };
      });
    // A configuration has several webhooks behind one port.
    return [...new Map(found.map((breach) => [JSON.stringify(breach), breach])).values()];
  },
};

/** Who has to come to a port of pods. All of the callers have to be let in. */
interface Call extends Omit<Breach, "problem"> {
  readonly who: string;
  readonly callers: readonly Caller[];
  readonly called: Called;
}

function callsAt(site: RenderedSite): readonly Call[] {
  const around: Around = {
    // Those in their host's network are no pods to a policy.
    pods: runningPods(site).filter(({ hostAccess = [] }) => !hostAccess.includes("hostNetwork")),
    services: [...everything(site).flatMap(({ services }) => services), ...keptServices],
  };
  return [
    ...byOwner(site).flatMap((owned) => [
      ...byApiServer(owned, site, around),
      ...byClients(owned, site, around),
      ...byPrometheus(owned, site, around),
    ]),
    ...apiCalls({ release: "k3s", backends: k3sApis }, site, around),
    ...byIngresses(site, around),
  ];
}

interface Around {
  readonly pods: readonly RunningPods[];
  readonly services: readonly ServiceFacts[];
}

interface Backends {
  readonly release: string;
  readonly backends: readonly { readonly by: string; readonly service: CalledService }[];
}

function byApiServer({ release, namespace, facts }: Owned, site: RenderedSite, around: Around): Call[] {
  const chart = site.releases.find(({ plan }) => plan.name === release)?.plan.chart.name;
  const backends = [
    ...facts.webhooks.flatMap(({ configuration, service }) =>
      service === undefined ? [] : [{ by: configuration, service }],
    ),
    ...facts.apiBackends,
    ...calledAtRunTime
      .filter((one) => one.chart === chart)
      .map(({ service: name, port }) => ({ by: `Service ${name}`, service: { name, namespace, port } })),
  ];
  return apiCalls({ release, backends }, site, around);
}

function apiCalls({ release, backends }: Backends, site: RenderedSite, around: Around): Call[] {
  const callers = nodesAsSeen(site);
  return backends.flatMap(({ by: at, service }) =>
    behind(service, around, [String(service.port)]).map((called) => ({
      release,
      at,
      who: "the API server",
      callers,
      called,
    })),
  );
}

/** A Service that is reached by way of another node than its pods' is called by that node, one on the same node by the client itself. */
function byClients({ release, facts }: Owned, site: RenderedSite, around: Around): Call[] {
  const callers = [{ address: "192.0.2.1" }, ...nodesAsSeen(site)];
  return facts.services
    .filter(({ type }) => type === "LoadBalancer" || type === "NodePort")
    .flatMap((service) =>
      behind(service, around).map((called) => ({
        release,
        at: `Service ${service.name}`,
        who: "a client from outside",
        callers,
        called,
      })),
    );
}

/** What is claimed of an ingress is called by the pods of whoever provides it. */
function byIngresses({ plan: { services } }: RenderedSite, around: Around): Call[] {
  return services.flatMap(({ instance, namespace, claims, providers }) =>
    claims.flatMap((claim): Call[] => {
      const { capability } = claim;
      if (capability !== "ingress/private" && capability !== "ingress/public") return [];
      const { service: name, port } = (claim.ask as { readonly backend: { service: string; port: string | number } })
        .backend;
      const ingress = services.find((one) => one.instance === providers[capability]);
      const callers = ingress === undefined ? [] : [podOf(ingress.namespace)];
      return behind({ name, namespace }, around, [String(port)]).map((called) => ({
        release: instance,
        at: claim.id,
        who: ingress?.instance ?? "an ingress",
        callers,
        called,
      }));
    }),
  );
}

/** By a monitor, or by annotations of pods. */
function byPrometheus({ release, facts }: Owned, site: RenderedSite, around: Around): Call[] {
  const callers = site.plan.services
    .filter(({ offers }) => "metrics" in offers)
    .map(({ namespace }): Caller => {
      const own = around.pods.find((one) => one.namespace === namespace && one.name.endsWith("-prometheus"));
      return own === undefined ? podOf(namespace) : { pod: own };
    });
  const call =
    (at: string) =>
    (called: Called): Call => ({ release, at, who: "Prometheus", callers, called });
  return [
    ...facts.monitors.flatMap((monitor) => {
      const by = call(`${monitor.kind} ${monitor.name}`);
      const calls = monitored(monitor, around).map(by);
      if (monitor.proxy === undefined) return calls;
      const { hostname, port } = new URL(monitor.proxy);
      const [name = "", namespace = ""] = hostname.split(".");
      const proxies = behind({ name, namespace }, around, [port]);
      // A proxy that is not there is let in nowhere.
      const callers = proxies.length === 0 ? [podOf(namespace)] : proxies.map((pod) => ({ pod }));
      return [...proxies.map(by), ...calls.map((one) => ({ ...one, who: "Prometheus' proxy", callers }))];
    }),
    ...facts.pods.flatMap((pods) =>
      (pods.measuredAt ?? []).map((port) => call(`${pods.controller} ${pods.name}`)(portOf(pods, port, "TCP"))),
    ),
  ];
}

function monitored(monitor: MonitorFacts, around: Around): Called[] {
  const isMeant = ({ namespace, labels }: Pick<RunningPods, "namespace" | "labels">): boolean =>
    (monitor.namespaces.includes("*") || monitor.namespaces.includes(namespace)) && selects(monitor.selector, labels);
  if (monitor.kind === "ServiceMonitor")
    return around.services.filter(isMeant).flatMap((service) => behind(service, around, monitor.ports));
  return around.pods
    .filter(isMeant)
    .flatMap((pods) => monitor.ports.flatMap((port) => numbersOf(pods, port)).map((port) => portOf(pods, port, "TCP")));
}

const podOf = (namespace: string): Caller => ({ pod: { namespace, labels: {} } });

/** Ports of pods behind a Service; `only` those that are named or numbered so. */
function behind(
  { name, namespace }: Pick<ServiceFacts, "name" | "namespace">,
  { services, pods }: Around,
  only?: readonly string[],
): Called[] {
  const service = services.find((one) => one.name === name && one.namespace === namespace);
  if (service === undefined || Object.keys(service.selector).length === 0) return [];
  const selected = pods.filter(
    (one) => one.namespace === namespace && selects({ matchLabels: service.selector }, one.labels),
  );
  return service.ports
    .filter((one) => only?.some((port) => [one.name, String(one.port), one.targetPort].includes(port)) ?? true)
    .flatMap(({ targetPort, protocol = "TCP" }) =>
      selected.flatMap((one) => numbersOf(one, targetPort).map((port) => portOf(one, port, protocol))),
    );
}

const portsOf = ({ containers }: RunningPods) => containers.flatMap(({ ports }) => ports);

const numbersOf = (pods: RunningPods, port: string): readonly number[] =>
  /^\d+$/.test(port) ? [Number(port)] : portsOf(pods).flatMap((one) => (one.name === port ? [one.port] : []));

const portOf = (pods: RunningPods, port: number, protocol: string): Called => ({
  namespace: pods.namespace,
  labels: pods.labels,
  port,
  names: portsOf(pods).flatMap((one) => (one.port === port && one.name !== undefined ? [one.name] : [])),
  protocol,
});

/**
 * Processes of nodes as pods of other nodes see them: flannel's own device has the first address of its node's /24, of which any may be a
 * node's. https://github.com/flannel-io/flannel/blob/v0.28.0/pkg/backend/vxlan/vxlan.go (RegisterNetwork)
 * Another CNI says it itself.
 */
function nodesAsSeen({ plan: { facts, cluster } }: RenderedSite): readonly Caller[] {
  const { podCidr } = facts.kubernetes;
  const stated = cluster.cni?.nodesComeFrom?.map(cidrRange).flatMap(({ first, last }) => [first, last]);
  if (stated !== undefined) return stated.map((address) => ({ address: address.toString() }));
  if (["host-gw", "none"].includes(cluster.settings.flannel))
    return facts.topology.nodes.map(({ address }) => ({ address }));
  return [0, 1, podSubnetCount(podCidr) - 1].map((index) => ({ address: podSubnetStart(podCidr, index) }));
}
