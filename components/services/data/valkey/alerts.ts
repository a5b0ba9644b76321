import { alertsWithRunbook } from "@isthmus/core";

/** Its metrics have the same source as those in dashboard.ts. */
export const alerts = alertsWithRunbook("alerts.md#valkey", [
  {
    alert: "CacheDown",
    expr: "max by (namespace, pod) (redis_up) == 0",
    for: "5m",
    severity: "critical",
    summary: "{{ $labels.namespace }}/{{ $labels.pod }} does not answer",
  },
]);
