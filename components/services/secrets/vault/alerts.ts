import type { Alert } from "@isthmus/core";

export const alerts: readonly Alert[] = [
  {
    alert: "VaultNotUpdated",
    expr: 'kube_statefulset_status_replicas_updated{statefulset=~".*(vault|openbao).*",site=""} < kube_statefulset_replicas{statefulset=~".*(vault|openbao).*",site=""}',
    for: "15m",
    labels: { severity: "warning" },
    annotations: {
      summary: "{{ $value }} servers of {{ $labels.statefulset }} have the version and settings that are declared",
      description:
        "Where Vault opens by itself, a server that is not ready holds the others up. Where a person opens it, that person deletes the pods, one by one, the leader last, each unsealed before the next.",
      runbook_url: "docs/guide/alerts.md#vault",
    },
  },
  {
    alert: "VaultSealed",
    expr: 'kube_pod_container_status_ready{container=~"vault|openbao",site=""} == 0 and kube_pod_container_status_running{container=~"vault|openbao",site=""} == 1',
    for: "5m",
    labels: { severity: "critical" },
    annotations: {
      summary: "{{ $labels.pod }} runs and is sealed",
      description:
        "Where Vault opens by itself, this says why it does not: kubectl -n {{ $labels.namespace }} logs {{ $labels.pod }} -c keeper. Where a person opens it: kubectl -n {{ $labels.namespace }} exec -it {{ $labels.pod }} -- vault operator unseal",
      runbook_url: "docs/guide/alerts.md#vault",
    },
  },
];
