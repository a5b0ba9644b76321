import { withoutReadyPod, type Alert } from "@isthmus/core";

/** From kube-state-metrics: https://github.com/kubernetes/kube-state-metrics/tree/main/docs/metrics/workload */
export function appAlerts({
  instance,
  namespace,
}: Readonly<Record<"instance" | "namespace", string>>): readonly Alert[] {
  const own = `namespace="${namespace}",site=""`;
  const name = `=~"${instance}(-.+)?"`;
  return [
    {
      alert: "AppDown",
      expr: withoutReadyPod({ namespace, names: `${instance}(-.+)?` }),
      for: "5m",
      labels: { severity: "critical" },
      annotations: {
        summary: "{{ $labels.deployment }}{{ $labels.statefulset }}{{ $labels.daemonset }} has no ready pod",
        description: `Its node, disk or device may be missing. The events say why: kubectl -n ${namespace} describe pods`,
        runbook_url: "docs/guide/apps.md#alerts",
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
        runbook_url: "docs/guide/apps.md#alerts",
      },
    },
  ];
}
