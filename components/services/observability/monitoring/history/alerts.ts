import type { Alert } from "@isthmus/core";

/** Names: `pkg/shipper/shipper.go` and `cmd/thanos/compact.go` in https://github.com/thanos-io/thanos/tree/v0.42.4 */
export const historyAlerts: readonly Alert[] = [
  {
    alert: "MeasurementsNotStored",
    expr: 'sum by (pod) (increase(thanos_shipper_upload_failures_total{site=""}[3h])) > 0',
    for: "2h",
    labels: { severity: "warning" },
    annotations: {
      summary: "{{ $labels.pod }} cannot bring measurements to their bucket",
      description:
        "They wait on its volume, for as long as `retention` says. What to do: docs/guide/monitoring.md#when-something-is-wrong",
      runbook_url: "docs/guide/monitoring.md#when-something-is-wrong",
    },
  },
  {
    alert: "HistoryNotCompacted",
    expr: 'max by (pod) (thanos_compact_halted{site=""}) == 1',
    for: "15m",
    labels: { severity: "warning" },
    annotations: {
      summary: "{{ $labels.pod }} has stopped: something in the bucket is not as it should be",
      description:
        "Nothing is lost, but the bucket grows. What to do: docs/guide/monitoring.md#when-something-is-wrong",
      runbook_url: "docs/guide/monitoring.md#when-something-is-wrong",
    },
  },
];
