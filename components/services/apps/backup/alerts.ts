import { formatSeconds, isthmus, type Alert, type Dashboard } from "@isthmus/core";
import { backupNames, type BackupContext } from "./request.ts";
import { overdueAfter, rpoSeconds, type ResticSettings } from "./schema.ts";

/** When a CronJob last succeeded; if it never did, when it was created. */
const lastSuccess = (labels: string): string =>
  `(kube_cronjob_status_last_successful_time{${labels}} or kube_cronjob_created{${labels}})`;

/** From kube-state-metrics, so that a job that cannot even start is noticed, too. */
export function backupAlerts(
  { instance, namespace }: Pick<BackupContext, "instance" | "namespace">,
  settings: ResticSettings,
): readonly Alert[] {
  const names = backupNames(instance);
  const of = (name: string): string => `namespace="${namespace}",cronjob="${name}",site=""`;
  const [backup, test, rpo] = [of(names.backup), of(names.test), rpoSeconds(settings)];
  const failed = (job: string): string =>
    `kube_cronjob_status_last_schedule_time{${job}} > ${lastSuccess(job)} and kube_cronjob_status_active{${job}} == 0`;
  const said = (severity: "warning" | "critical", summary: string) => ({
    for: "15m",
    labels: { severity },
    annotations: { summary, description: `To see why, run: ${isthmus} backups SITE/${instance}` },
  });
  return [
    {
      alert: "BackupTooOld",
      expr: `time() - ${lastSuccess(backup)} > ${rpo} or absent(kube_cronjob_created{${backup}})`,
      ...said("critical", `${instance} has no good backup from the last ${formatSeconds(rpo)}`),
    },
    { alert: "BackupFailed", expr: failed(backup), ...said("warning", `The last backup of ${instance} failed`) },
    {
      alert: "RestoreTestFailed",
      expr: failed(test),
      ...said("critical", `The last restore test of ${instance} failed`),
    },
    {
      alert: "RestoreTestOverdue",
      expr: `time() - ${lastSuccess(test)} > ${overdueAfter(settings.test.schedule)}`,
      ...said("warning", `The restore test of ${instance} is overdue`),
    },
  ];
}

const ages = (cronjobs: string) => ({
  "{{namespace}}/{{cronjob}}": `time() - ${lastSuccess(`cronjob=~"${cronjobs}"`)}`,
});

const dashboard: Dashboard = {
  name: "backups",
  title: "Backups",
  panels: [
    { title: "Time since the last good backup", unit: "s", lines: ages(".*(backup|dumps|snapshots)") },
    { title: "Time since the last passed restore test", unit: "s", lines: ages(".*-restore-test") },
  ],
};

/** A site gets the dashboard once one of its applications is backed up. */
export const backupDashboards = (alerts: readonly Alert[]): readonly Dashboard[] =>
  alerts.some(({ alert }) => alert === "BackupTooOld") ? [dashboard] : [];
