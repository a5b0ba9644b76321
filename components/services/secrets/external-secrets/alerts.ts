import { alertsWithRunbook } from "@isthmus/core";

/** Names: docs/api/metrics.md in its repository. Prometheus renames its label `namespace`, as the pod's own has that name. */
export const alerts = alertsWithRunbook("alerts.md#external-secrets", [
  {
    alert: "SecretNotSynced",
    expr: 'max by (exported_namespace, name) (externalsecret_status_condition{condition="Ready",status="False"}) == 1',
    for: "30m",
    severity: "warning",
    summary: "{{ $labels.exported_namespace }}/{{ $labels.name }} is not kept in step with its store",
  },
]);
