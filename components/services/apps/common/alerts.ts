import type { Alert } from "@isthmus/core";

/** From kube-state-metrics: https://github.com/kubernetes/kube-state-metrics/tree/main/docs/metrics/workload */
export function appAlerts({
  instance,
  namespace,
}: Readonly<Record<"instance" | "namespace", string>>): readonly Alert[] {
  const own = `namespace="${namespace}",site=""`;
  const name = `=~"${instance}(-.+)?"`;
  const noneOf = (kind: string, ready: string, wanted: string): string =>
    `(kube_${kind}_${ready}{${own},${kind}${name}} == 0 and kube_${kind}_${wanted}{${own}} > 0)`;
  return [
    {
      alert: "AppDown",
      expr: [
        noneOf("deployment", "status_replicas_available", "spec_replicas"),
        noneOf("statefulset", "status_replicas_ready", "replicas"),
        noneOf("daemonset", "status_number_ready", "status_desired_number_scheduled"),
      ].join(" or "),
      for: "5m",
      labels: { severity: "critical" },
      annotations: {
        summary: "{{ $labels.deployment }}{{ $labels.statefulset }}{{ $labels.daemonset }} has no ready pod",
        description: `Its node, disk or device may be missing. The events say why: kubectl -n ${namespace} describe pods`,
      },
    },
    {
      alert: "AppOutOfMemory",
      expr: `increase(kube_pod_container_status_restarts_total{${own},pod${name}}[30m]) > 0 and on (pod, container) kube_pod_container_status_last_terminated_reason{${own},reason="OOMKilled"} == 1`,
      for: "1m",
      labels: { severity: "warning" },
      annotations: {
        summary: "{{ $labels.pod }} ran out of memory and was restarted",
        description: "Raise the app's memory in the stack file; its limit is twice that amount.",
      },
    },
  ];
}
