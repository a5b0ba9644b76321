import { alertsWithRunbook, type Alert } from "./alert.ts";
import type { Dashboard } from "./dashboard.ts";

// For services without metrics of their own: https://github.com/kubernetes/kube-state-metrics/tree/main/docs/metrics/workload

/** The pods of a service. */
export interface WatchedPods {
  readonly namespace: string;
  /** A regular expression for the whole names of their controllers. Default: all of the namespace. */
  readonly names?: string;
}

/** PromQL: the Deployments, StatefulSets and DaemonSets among them that want pods and have none that is ready. */
export function withoutReadyPod({ namespace, names = ".+" }: WatchedPods): string {
  const own = `namespace="${namespace}",site=""`;
  const noneOf = (kind: string, ready: string, wanted: string): string =>
    `(kube_${kind}_${ready}{${own},${kind}=~"${names}"} == 0 and kube_${kind}_${wanted}{${own}} > 0)`;
  return [
    noneOf("deployment", "status_replicas_available", "spec_replicas"),
    noneOf("statefulset", "status_replicas_ready", "replicas"),
    noneOf("daemonset", "status_number_ready", "status_desired_number_scheduled"),
  ].join(" or ");
}

/** `AddOnDown`, of these pods. */
export const addOnAlerts = (pods: WatchedPods): readonly Alert[] =>
  alertsWithRunbook("alerts.md#add-ons", [
    {
      alert: "AddOnDown",
      expr: withoutReadyPod(pods),
      for: "10m",
      severity: "warning",
      summary: "{{ $labels.deployment }}{{ $labels.statefulset }}{{ $labels.daemonset }} has no ready pod",
    },
  ]);

/** What these pods use, and how they fare. */
export function podsDashboard(instance: string, { namespace, names = ".+" }: WatchedPods): Dashboard {
  const pods = `namespace="${namespace}",pod=~"(${names})-.+"`;
  const byPod = (expr: string) => ({ "{{pod}}": `sum by (pod) (${expr})` });
  return {
    name: `pods-${instance}`,
    title: `Pods of ${instance}`,
    panels: [
      { title: "Ready", unit: "short", lines: byPod(`kube_pod_status_ready{${pods},condition="true"}`) },
      {
        title: "Restarts within an hour",
        unit: "short",
        lines: byPod(`increase(kube_pod_container_status_restarts_total{${pods}}[1h])`),
      },
      { title: "Memory", unit: "bytes", lines: byPod(`container_memory_working_set_bytes{${pods},container!=""}`) },
      {
        title: "Processor cores",
        unit: "short",
        lines: byPod(`rate(container_cpu_usage_seconds_total{${pods},container!=""}[$__rate_interval])`),
      },
    ],
  };
}

/** For a service that has its namespace to itself. */
export const wholeNamespace = ({ namespace }: Pick<WatchedPods, "namespace">): WatchedPods => ({ namespace });
