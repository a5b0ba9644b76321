import type { Alert } from "@isthmus/core";

/** Names: https://argo-cd.readthedocs.io/en/stable/operator-manual/metrics/ and controller/metrics/metrics.go in Argo CD's repository. */
export const alerts: readonly Alert[] = [
  {
    alert: "ApplicationNotSynced",
    // Unknown: its repository cannot be read, or holds what cannot be rendered.
    expr: 'argocd_app_info{sync_status!="Synced",site=""} == 1',
    for: "30m",
    labels: { severity: "warning" },
    annotations: {
      summary: "{{ $labels.name }} is not as its repository has it: {{ $labels.sync_status }}",
      description: "What to do: docs/guide/gitops.md#when-something-is-wrong",
      runbook_url: "docs/guide/gitops.md#when-something-is-wrong",
    },
  },
  {
    alert: "ApplicationUnhealthy",
    expr: 'argocd_app_info{health_status=~"Degraded|Missing",site=""} == 1',
    for: "15m",
    labels: { severity: "critical" },
    annotations: {
      summary: "{{ $labels.name }} is not healthy: {{ $labels.health_status }}",
      description: "What to do: docs/guide/gitops.md#when-something-is-wrong",
      runbook_url: "docs/guide/gitops.md#when-something-is-wrong",
    },
  },
];
