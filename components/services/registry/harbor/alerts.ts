import type { Alert } from "@isthmus/core";

/** Names: https://github.com/goharbor/harbor/tree/v2.15.1/src/pkg/exporter (health_collector.go, project_collector.go) */
export const alerts: readonly Alert[] = [
  {
    alert: "HarborUnwell",
    expr: 'harbor_up{site=""} == 0',
    for: "10m",
    labels: { severity: "critical" },
    annotations: {
      summary: "Harbor's {{ $labels.component }} is not well",
      description: "Images may not be pulled or pushed. What to do: docs/guide/registry.md#when-it-is-ill",
      runbook_url: "docs/guide/registry.md#when-it-is-ill",
    },
  },
  {
    alert: "HarborProjectFull",
    // Without a quota it is -1.
    expr: 'harbor_project_quota_usage_byte{site=""} / (harbor_project_quota_byte{site=""} > 0) > 0.9',
    for: "15m",
    labels: { severity: "warning" },
    annotations: {
      summary: "{{ $labels.project_name }} has used {{ $value | humanizePercentage }} of its quota",
      description: "Beyond it nobody can push. What to do: docs/guide/registry.md#when-it-is-ill",
      runbook_url: "docs/guide/registry.md#when-it-is-ill",
    },
  },
  {
    alert: "HarborReplicationFailing",
    // Counted in src/jobservice/runner/redis.go. A replica tries again every five minutes.
    expr: 'sum by (namespace) (increase(harbor_jobservice_task_total{type="REPLICATION",status="fail",site=""}[15m])) > 0',
    for: "30m",
    labels: { severity: "warning" },
    annotations: {
      summary: "Harbor has failed to copy images for half an hour",
      description: "The replica lacks them. What to do: docs/guide/registry.md#when-it-is-ill",
      runbook_url: "docs/guide/registry.md#when-it-is-ill",
    },
  },
];
