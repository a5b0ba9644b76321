import { alertsWithRunbook } from "@isthmus/core";

/** Name: internal/component/common/loki/client/metrics.go in Alloy's repository. */
export const alerts = alertsWithRunbook("alerts.md#alloy", [
  {
    alert: "LogsDropped",
    expr: "sum by (reason) (rate(loki_write_dropped_entries_total[15m])) > 0",
    for: "15m",
    severity: "warning",
    summary: "Alloy gives up on log lines: {{ $labels.reason }}",
  },
]);
