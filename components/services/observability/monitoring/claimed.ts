import type { Claimed, ObjectPlan } from "@isthmus/core";
import { forGrafana } from "./dashboards.ts";
import { monitoringNames, runbookUrl, type MonitoringContext } from "./schema.ts";

/** What services claim: their pods are measured, and their alerts and dashboards stand beside ours. */
export function claimedObjects(context: MonitoringContext): ObjectPlan[] {
  return context
    .claimed("metrics")
    .flatMap((claim) => [...monitors(context, claim), ...rules(context, claim), ...dashboards(context, claim)]);
}

type Claim = Claimed<"metrics">;

const after = ({ instance }: MonitoringContext) => [`release/${monitoringNames(instance).crds}`];

function monitors(context: MonitoringContext, { id, ask, by, from }: Claim): ObjectPlan[] {
  return ask.targets.map(({ pods, port, path, asks }, index) => {
    const name = ask.targets.length === 1 ? id : `${id}-${index + 1}`;
    const endpoint = { portNumber: port, path };
    const endpoints = asks?.map((one) => ({ ...endpoint, ...asked(one) })) ?? [endpoint];
    return podMonitor(context, { name, from, namespace: by.namespace, pods, endpoints });
  });
}

interface Monitored extends Pick<Claim, "from"> {
  readonly name: string;
  /** Of the pods. */
  readonly namespace: string;
  readonly pods: Readonly<Record<string, string>>;
  readonly endpoints: readonly object[];
  readonly scrapeClass?: string;
}

export const podMonitor = (
  context: MonitoringContext,
  { name, from, namespace, pods, endpoints, ...more }: Monitored,
): ObjectPlan => ({
  id: `monitor-${name}`,
  from,
  after: after(context),
  manifest: {
    apiVersion: "monitoring.coreos.com/v1",
    kind: "PodMonitor",
    metadata: { name, namespace: context.namespace },
    spec: {
      namespaceSelector: { matchNames: [namespace] },
      selector: { matchLabels: pods },
      podMetricsEndpoints: endpoints,
      ...more,
    },
  },
});

type Ask = NonNullable<Claim["ask"]["targets"][number]["asks"]>[number];

/** Prometheus takes a list for each. */
export const asParams = (parameters: Ask["parameters"]) =>
  Object.fromEntries(Object.entries(parameters).map(([name, value]) => [name, [value]]));

const asked = ({ parameters, labels }: Ask) => ({
  params: asParams(parameters),
  relabelings: Object.entries(labels).map(([targetLabel, replacement]) => ({ targetLabel, replacement })),
});

function rules(context: MonitoringContext, { id, ask, from }: Claim): ObjectPlan[] {
  if (ask.alerts.length === 0) return [];
  const written = ask.alerts.map(({ severity, summary, description, runbook, ...alert }) => ({
    ...alert,
    labels: { severity },
    annotations: {
      summary,
      description,
      ...(runbook !== undefined && { runbook_url: runbookUrl(context.args, runbook) }),
    },
  }));
  return [
    {
      id: `rules-${id}`,
      from,
      after: after(context),
      manifest: {
        apiVersion: "monitoring.coreos.com/v1",
        kind: "PrometheusRule",
        metadata: { name: id, namespace: context.namespace },
        spec: { groups: [{ name: id, rules: written }] },
      },
    },
  ];
}

function dashboards({ namespace }: MonitoringContext, { id, ask, from }: Claim): ObjectPlan[] {
  return Object.entries(ask.dashboards).map(([name, dashboard]) => ({
    id: `dashboard-${id}-${name}`,
    from,
    manifest: {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: `${id}-${name}`, namespace, labels: forGrafana },
      data: { [`${id}-${name}.json`]: JSON.stringify(dashboard) },
    },
  }));
}
