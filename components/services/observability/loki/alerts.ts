import type { Alert } from "@isthmus/core";

/** Names: https://grafana.com/docs/loki/latest/operations/meta-monitoring/ and pkg/validation/validate.go in Loki's repository. */
export const alerts: readonly Alert[] = [
  {
    alert: "LogsDiscarded",
    expr: 'sum by (reason) (rate(loki_discarded_samples_total{site=""}[15m])) > 0',
    for: "15m",
    labels: { severity: "warning" },
    annotations: {
      summary: "Loki discards {{ $value | humanize }} lines a second: {{ $labels.reason }}",
      description:
        'rate_limited: a program writes more than Loki takes. Find it in Grafana by `topk(5, sum by (namespace, pod) (bytes_over_time({namespace=~".+"}[1h])))`.',
      runbook_url: "docs/guide/alerts.md#loki",
    },
  },
  {
    alert: "LogsNotStored",
    expr: 'sum(rate(loki_s3_request_duration_seconds_count{status_code!~"2..|404",site=""}[15m])) > 0',
    for: "30m",
    labels: { severity: "critical" },
    annotations: {
      summary: "Loki cannot write to its bucket",
      description:
        "New logs wait on its volume, which holds them for some hours. Look at the object store, and at the account of the bucket.",
      runbook_url: "docs/guide/alerts.md#loki",
    },
  },
];
