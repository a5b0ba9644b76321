import type { Alert } from "@isthmus/core";

export const alerts: readonly Alert[] = [
  {
    alert: "MariadbDown",
    expr: 'kube_statefulset_status_replicas_ready{statefulset=~".*mariadb.*",site=""} < kube_statefulset_replicas{statefulset=~".*mariadb.*",site=""}',
    for: "5m",
    labels: { severity: "critical" },
    annotations: {
      summary: "{{ $labels.statefulset }} does not serve",
      description:
        "Its databases cannot be reached. It says why: kubectl -n {{ $labels.namespace }} logs {{ $labels.statefulset }}-0 -c mariadb, or -c fetch-dumps while the pod is initialising",
      runbook_url: "docs/guide/alerts.md#mariadb",
    },
  },
  {
    alert: "MariadbNotDumped",
    // Until the first one has succeeded, it counts from the beginning. A day, and two hours for the dump itself.
    expr: 'time() - (kube_cronjob_status_last_successful_time{cronjob=~".*mariadb.*-dumps",site=""} or kube_cronjob_created{cronjob=~".*mariadb.*-dumps",site=""}) > 93600',
    for: "5m",
    labels: { severity: "warning" },
    annotations: {
      summary: "The last whole dump of all databases is {{ $value | humanizeDuration }} old",
      description:
        "The next one is tried at the usual time. The last one says why it failed: kubectl -n {{ $labels.namespace }} logs -l batch.kubernetes.io/job-name --all-containers",
      runbook_url: "docs/guide/alerts.md#mariadb",
    },
  },
];
