import { alertsWithRunbook } from "@isthmus/core";

/** The metric of dashboard.ts. A few errors of an application that is hardly used wake nobody. */
export const alerts = alertsWithRunbook("alerts.md#traefik", [
  {
    alert: "RequestsFail",
    expr: 'sum by (service) (increase(traefik_service_requests_total{code=~"5.."}[10m])) > 10 > 0.05 * sum by (service) (increase(traefik_service_requests_total[10m]))',
    for: "10m",
    severity: "warning",
    summary: "{{ $labels.service }} answers more than 5 % of its requests with a server error",
  },
]);
