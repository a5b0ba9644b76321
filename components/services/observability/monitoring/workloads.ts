import {
  taintsOf,
  below as keyBelow,
  entryUses,
  together,
  without,
  type PodPlaces,
  type Store,
  type Use,
  type Workload,
} from "@isthmus/core";
import { volumeFacts } from "../volume-facts.ts";
import { sidecar } from "./history/sidecar.ts";
import { historyWorkloads } from "./history/workloads.ts";
import { monitoringNames, type MonitoringContext } from "./schema.ts";
import { proxiedPorts, proxyLabels } from "./scrape-proxy.ts";

/** The operator gives it to Prometheus and Alertmanager, which read changed settings when it tells them. */
export const configReloader = { requests: { memory: "32Mi", cpu: "10m" }, limits: { memory: "64Mi" } } as const;
/** Makes the certificate of the operator's webhook, then writes its authority into the webhook's configuration. */
export const webhookJob = { requests: { memory: "32Mi", cpu: "10m" }, limits: { memory: "64Mi" } } as const;
/** Grafana has two: for dashboards and for data sources. */
export const grafanaSidecar = { requests: { memory: "80Mi", cpu: "10m" }, limits: { memory: "192Mi" } } as const;

const common = {
  architectures: ["amd64", "arm64"],
  uses: [],
  reads: { kind: "nothing" },
  writes: { kind: "any" },
  restarts: { by: "itself", within: "3m" },
  runsOn: { required: [], preferred: [], tolerations: [], spread: [] },
  reaches: [],
} as const satisfies Partial<Workload>;

export function monitoringWorkloads(context: MonitoringContext): Workload[] {
  const { args } = context;
  return [
    prometheus(context),
    alertmanager(context),
    ...(args.grafana === undefined ? [] : [grafana(context, args.grafana.size)]),
    operator(context),
    kubeStateMetrics(context),
    nodeExporter(context),
    ...(args.federation === undefined ? [] : [federation(context)]),
    ...(proxiedPorts(context).size === 0 ? [] : [scrapeProxy(context)]),
    ...historyWorkloads(context),
  ];
}

const withVolume = {
  uses: [{ capability: "volumes", to: ["start", "read", "write"] }],
} as const satisfies Partial<Workload>;

/** Containers that the operator adds to a Prometheus server. */
const besidePrometheus = ({ args }: Pick<MonitoringContext, "args">) =>
  args.history === undefined ? [configReloader] : [configReloader, sidecar];

const storedLater = {
  capability: "objectStore",
  to: [],
  without: "measurements wait on their volume until they come into the history",
} as const satisfies Use;

function prometheus(context: MonitoringContext): Workload {
  const { instance, args, site, needs, from } = context;
  const limit = `${Number(args.memory.slice(0, -2)) * 2}${args.memory.slice(-2) as "Mi" | "Gi" | "Ti"}` as const;
  const beside = besidePrometheus(context);
  return {
    ...common,
    uses: [...withVolume.uses, ...(args.history === undefined ? [] : [storedLater])],
    name: "prometheus",
    controller: "operator",
    members: { perSite: { [site.name]: args.replicas } },
    selector: {
      "app.kubernetes.io/name": "prometheus",
      "operator.prometheus.io/name": monitoringNames(instance).prometheus,
    },
    requests: together({ memory: args.memory, cpu: "200m" }, ...beside.map(({ requests }) => requests)),
    sizedBy: [keyBelow(from, "memory"), keyBelow(from, "replicas")],
    limits: {
      memory: together({ memory: limit, cpu: "0" }, ...beside.map(({ limits }) => ({ ...limits, cpu: "0" as const })))
        .memory,
    },
    reads: { kind: "any" },
    restarts: { by: "itself", within: "5m" },
    runsOn: {
      ...common.runsOn,
      spread: [
        { over: "node", required: true },
        { over: "host", required: false },
      ],
    },
    stores: {
      ...volumeFacts(needs, { backedUp: false }),
      what: "measurements",
      size: args.size,
      sizedBy: [keyBelow(from, "size")],
      backup: {
        none:
          args.history === undefined
            ? `measurements are forgotten after ${args.retention} anyway; rules and dashboards are in the stack files`
            : "all but those of the last two hours are in the bucket of its history",
      },
    },
  };
}

function alertmanager({ instance, site, args, needs }: MonitoringContext): Workload {
  return {
    ...common,
    ...withVolume,
    ...(args.alerts === undefined ? {} : { undoneOffline: ["alerts reach nobody"] }),
    name: "alertmanager",
    controller: "operator",
    members: { perSite: { [site.name]: 1 } },
    selector: { "app.kubernetes.io/name": "alertmanager", alertmanager: monitoringNames(instance).alertmanager },
    requests: together({ memory: "64Mi", cpu: "20m" }, configReloader.requests),
    limits: { memory: "192Mi" },
    reads: { kind: "any" },
    stores: {
      ...volumeFacts(needs, { backedUp: false }),
      what: "silences, and which alerts were sent",
      size: "1Gi",
      backup: { none: "without them alerts are sent once more" },
    },
  };
}

/** Accounts of its own are in its database, first of all that of its administrator. */
const logins = {
  capability: "identity",
  to: [],
  without: "only accounts of Grafana's own, such as admin, log in there",
} as const satisfies Use;

function grafana(context: MonitoringContext, size: Store["size"]): Workload {
  const { instance, args, needs, site, from } = context;
  return {
    ...common,
    ...withVolume,
    name: "grafana",
    controller: "Deployment",
    members: { perSite: { [site.name]: 1 } },
    selector: { "app.kubernetes.io/name": "grafana", "app.kubernetes.io/instance": instance },
    ...(args.grafana?.login === undefined ? {} : { uses: [...withVolume.uses, logins] }),
    admits: [{ port: 3000, from: [`ingress/${args.grafana?.exposure ?? "private"}`] }],
    requests: together({ memory: "160Mi", cpu: "50m" }, grafanaSidecar.requests, grafanaSidecar.requests),
    limits: { memory: "896Mi" },
    reads: { kind: "any" },
    stores: {
      ...volumeFacts(needs, { backedUp: true }),
      what: "users, dashboards made by hand and preferences",
      size,
      sizedBy: [keyBelow(from, "grafana", "size")],
      backup: needs.get("volumes").backup ?? {
        none: 'nothing backs up the volumes of this site; keep dashboards as ConfigMaps of its namespace, with the label grafana_dashboard: "1"',
        lacking: true,
      },
    },
  };
}

function operator({ instance, site }: MonitoringContext): Workload {
  return {
    ...common,
    name: "operator",
    controller: "Deployment",
    members: { perSite: { [site.name]: 1 } },
    selector: { app: "kube-prometheus-stack-operator", release: instance },
    admits: [{ port: 10250, from: ["apiServer"] }],
    requests: { memory: "96Mi", cpu: "20m" },
    limits: { memory: "256Mi" },
    // What it has set up goes on without it.
    writes: { kind: "nothing" },
  };
}

function kubeStateMetrics({ instance, site }: MonitoringContext): Workload {
  return {
    ...common,
    name: "kube-state-metrics",
    controller: "Deployment",
    members: { perSite: { [site.name]: 1 } },
    selector: { "app.kubernetes.io/name": "kube-state-metrics", "app.kubernetes.io/instance": instance },
    requests: { memory: "64Mi", cpu: "20m" },
    limits: { memory: "256Mi" },
    writes: { kind: "nothing" },
  };
}

function nodeExporter({ instance, site }: MonitoringContext): Workload {
  return {
    ...common,
    name: "node-exporter",
    controller: "DaemonSet",
    members: { perNode: true },
    selector: { "app.kubernetes.io/name": "prometheus-node-exporter", "app.kubernetes.io/instance": instance },
    requests: { memory: "32Mi", cpu: "20m" },
    limits: { memory: "96Mi" },
    writes: { kind: "nothing" },
    // Every node is measured, whatever keeps other pods away.
    runsOn: { ...common.runsOn, tolerations: taintsOf(site.topology.nodes) },
  };
}

function federation({ instance, args, site }: MonitoringContext): Workload {
  return {
    ...common,
    name: "federation",
    controller: "Deployment",
    members: { perSite: { [site.name]: 1 } },
    selector: { "app.kubernetes.io/name": "federation", "app.kubernetes.io/instance": instance },
    // Other sites come by the nodes' own ports; it asks everybody for a password.
    admits: [{ port: 9443, from: ["anybody"] }],
    requests: { memory: "32Mi", cpu: "10m" },
    limits: { memory: "96Mi" },
    uses: [
      { capability: "certificates", to: ["start"] },
      ...(args.federation === undefined ? [] : entryUses(args.federation.reach)).map(
        (capability) => ({ capability, to: ["read"] }) as const,
      ),
    ],
    reads: { kind: "any" },
    writes: { kind: "nothing" },
    reaches: [{ to: `${instance}/prometheus`, port: 9090, protocol: "TCP", tls: false, address: "shared" }],
  };
}

const scrapeProxy = (context: MonitoringContext): Workload => ({
  ...common,
  name: "scrape-proxy",
  controller: "Deployment",
  members: { perSite: { [context.site.name]: 1 } },
  selector: proxyLabels(context),
  requests: { memory: "16Mi", cpu: "5m" },
  limits: { memory: "64Mi" },
  writes: { kind: "nothing" },
});

/** Where aspects stand in kube-prometheus-stack's values. */
export function stackPlaces(context: MonitoringContext): Readonly<Record<string, PodPlaces>> {
  const { args } = context;
  return {
    prometheus: operated("prometheus.prometheusSpec", "storageSpec", besidePrometheus(context)),
    alertmanager: operated("alertmanager.alertmanagerSpec", "storage", [configReloader]),
    ...(args.grafana === undefined ? {} : { grafana: grafanaPlaces }),
    operator: {
      ...below("prometheusOperator"),
      replicas: { byChart: "the chart runs exactly one: a second would only wait" },
    },
    "kube-state-metrics": { ...below("kube-state-metrics"), replicas: "kube-state-metrics.replicas" },
    "node-exporter": below("prometheus-node-exporter"),
  };
}

const below = (path: string): PodPlaces => ({
  requests: `${path}.resources.requests`,
  limits: `${path}.resources.limits`,
  affinity: `${path}.affinity`,
  tolerations: `${path}.tolerations`,
  priority: `${path}.priorityClassName`,
});

function operated(path: string, storage: string, beside: ReturnType<typeof besidePrometheus>): PodPlaces {
  const claim = `${path}.${storage}.volumeClaimTemplate.spec`;
  return {
    ...below(path),
    replicas: `${path}.replicas`,
    requests: { at: `${path}.resources.requests`, as: without(...beside.map(({ requests }) => requests)) },
    limits: { at: `${path}.resources.limits`, as: without(...beside.map(({ limits }) => limits)) },
    storageSize: `${claim}.resources.requests.storage`,
    storageClass: `${claim}.storageClassName`,
  };
}

const grafanaPlaces: PodPlaces = {
  ...below("grafana"),
  replicas: "grafana.replicas",
  rollout: { byChart: "its deploymentStrategy is Recreate" },
  requests: { at: "grafana.resources.requests", as: without(grafanaSidecar.requests, grafanaSidecar.requests) },
  limits: { at: "grafana.resources.limits", as: without(grafanaSidecar.limits, grafanaSidecar.limits) },
  storageSize: "grafana.persistence.size",
  storageClass: "grafana.persistence.storageClassName",
};
