import { lastSuccess, type Dashboard } from "@isthmus/core";

const ages = (cronjobs: string) => ({
  "{{namespace}}/{{cronjob}}": `time() - ${lastSuccess(`cronjob=~"${cronjobs}"`)}`,
});

/** Backups by every tool on one page. The metrics are those of each tool's alerts, where their sources are named. */
export const backupDashboard: Dashboard = {
  name: "backups",
  title: "Backups",
  panels: [
    { title: "Age of backups: applications, MariaDB, Vault", unit: "s", lines: ages(".*(backup|dumps|snapshots)") },
    { title: "Time since the last passed restore test", unit: "s", lines: ages(".*-restore-test") },
    {
      title: "Age of backups: PostgreSQL and Longhorn",
      unit: "s",
      lines: {
        "PostgreSQL {{pod}}":
          "time() - max by (namespace, pod) (barman_cloud_cloudnative_pg_io_last_available_backup_timestamp > 0)",
        "{{pvc_namespace}}/{{pvc}}": "time() - max by (pvc_namespace, pvc) (longhorn_volume_last_backup_at > 0)",
      },
    },
    {
      // k3s counts its snapshots, but does not say when it took them.
      title: "Snapshots of etcd uploaded within a day",
      unit: "short",
      lines: {
        "{{instance}}":
          'round(increase(k3s_etcd_snapshot_save_s3_duration_seconds_count{job="apiserver",status="success"}[1d]))',
      },
    },
  ],
};
