import { alertsWithRunbook, restoreTestAlerts, type Alert } from "@isthmus/core";
import { restoreTestName } from "./names.ts";
import { testOf, type CnpgArgs } from "./schema.ts";

interface Instance {
  readonly instance: string;
  readonly namespace: string;
  readonly args: CnpgArgs;
}

export const alertsOf = (instance: Instance): Alert[] => [
  ...ofEveryCluster,
  ...splitBrain(instance),
  ...ofRestoreTests(instance),
];

const ofRestoreTests = ({ instance, namespace, args }: Instance): Alert[] =>
  Object.entries(args.clusters).flatMap(([name, settings]) => {
    const test = testOf(settings);
    const job = { instance, namespace, name: restoreTestName(name) };
    return test === undefined ? [] : restoreTestAlerts(job, { of: `PostgreSQL ${name}`, ...test });
  });

/**
 * Names: the chart's `monitoringQueriesConfigMap`, and internal/cnpgi/instance/metrics.go of plugin-barman-cloud. That gives 0 before the first
 * backup, which therefore has three hours. A former primary keeps its last failure, so only primaries count.
 */
const ofEveryCluster = alertsWithRunbook("alerts.md#postgresql", [
  {
    alert: "WalArchiveFailing",
    expr: "max by (namespace, pod) (cnpg_pg_stat_archiver_last_failed_time > cnpg_pg_stat_archiver_last_archived_time and on (namespace, pod) cnpg_pg_replication_in_recovery == 0)",
    for: "30m",
    severity: "critical",
    summary: "{{ $labels.pod }} cannot archive what is written: it has no backup of that, and its volume fills up",
  },
  {
    alert: "DatabaseBackupTooOld",
    expr: "time() - max by (namespace, pod) (barman_cloud_cloudnative_pg_io_last_available_backup_timestamp and on (namespace, pod) cnpg_pg_replication_in_recovery == 0) > 26 * 3600",
    for: "3h",
    severity: "critical",
    summary: "{{ $labels.pod }} has had no base backup for more than a day",
  },
  {
    alert: "StandbyLags",
    expr: "max by (namespace, pod) (cnpg_pg_replication_lag and on (namespace, pod) cnpg_pg_replication_is_wal_receiver_up == 1) > 300",
    for: "15m",
    severity: "warning",
    summary: "{{ $labels.pod }} is {{ $value | humanizeDuration }} behind its primary",
  },
]);

/**
 * Two clusters of which one was a copy of the other, and both are written: what one has, the other lacks. Seen where this site fetches the other
 * one's summary. `in_recovery` is of the operator's own queries: config/manager/default-monitoring.yaml in its repository.
 */
const splitBrain = ({ namespace, args }: Instance): Alert[] =>
  Object.entries(args.clusters).flatMap(([name, { follows }]) => {
    if (follows === undefined) return [];
    const { site, cluster = name } = follows;
    const written = `count(cnpg_pg_replication_in_recovery{site="",namespace="${namespace}",pod=~"${name}-[0-9]+"} == 0)`;
    return [
      {
        alert: "DatabaseWrittenTwice",
        expr: `${written} and on () site:postgres_written:count{site="${site}",cluster="${cluster}"} > 0`,
        for: "2m",
        labels: { severity: "critical" },
        annotations: {
          summary: `${name} here and ${cluster} at ${site} are both written`,
          description: `Stop the applications of one site now, and decide which database holds: the other one becomes its copy again (docs/guide/restore.md#keep-a-copy-of-a-database-at-another-site).`,
          runbook_url: "docs/guide/restore.md#keep-a-copy-of-a-database-at-another-site",
        },
      },
    ];
  });
