import { z } from "zod";
import type { Alert } from "./alert.ts";
import { isthmus } from "./program.ts";
import { toSeconds, type Duration } from "./quantity.ts";
import { isSchedule, longestPause } from "./schedule.ts";

const wanted = 'a cron schedule in numbers, on a day that exists, such as "0 3 * * *"';

/** A CronJob's schedule in a stack file. */
export const cronSchedule = z
  .string()
  .regex(/^(@[a-z]+|[-*/,0-9 ]+)$/, { error: wanted, abort: true })
  .refine((text) => isSchedule(text) && longestPause(text) !== undefined, wanted);

/** The longest time between two runs, in its largest whole unit. */
export function gapOf(cron: string): Duration {
  const minutes = longestPause(cron) ?? 0;
  if (minutes % 1440 === 0) return `${minutes / 1440}d`;
  return minutes % 60 === 0 ? `${minutes / 60}h` : `${minutes}m`;
}

/** Seconds after the last success at which a job is overdue: it needs time to run, too. */
export const overdueAfter = (cron: string): number => toSeconds(gapOf(cron)) + toSeconds("6h");

/** PromQL: when the CronJobs with these labels last succeeded; if they never did, when they were created. */
export const lastSuccess = (labels: string): string =>
  `(kube_cronjob_status_last_successful_time{${labels}} or kube_cronjob_created{${labels}})`;

/** A CronJob that makes or tests the backups of a service. */
export interface BackupCronJob {
  readonly instance: string;
  readonly namespace: string;
  readonly name: string;
}

/** The parts of alerts on it. They come from kube-state-metrics, so that a job that cannot even start is noticed, too. */
export function watchedCronJob({ instance, namespace, name }: BackupCronJob) {
  const job = `namespace="${namespace}",cronjob="${name}",site=""`;
  return {
    failed: `kube_cronjob_status_last_schedule_time{${job}} > ${lastSuccess(job)} and kube_cronjob_status_active{${job}} == 0`,
    olderThan: (seconds: number) => `time() - ${lastSuccess(job)} > ${seconds}`,
    missing: `absent(kube_cronjob_created{${job}})`,
    said: (severity: "warning" | "critical", summary: string) => ({
      for: "15m",
      labels: { severity },
      annotations: {
        summary,
        description: `To see why, run: ${isthmus} backups SITE/${instance}`,
        runbook_url: "docs/guide/backups.md#check-your-backups" as const,
      },
    }),
  };
}

/** `RestoreTestFailed` and `RestoreTestOverdue`. `of`: what the test restores. */
export function restoreTestAlerts(job: BackupCronJob, { of, schedule }: Record<"of" | "schedule", string>): Alert[] {
  const { failed, olderThan, said } = watchedCronJob(job);
  return [
    { alert: "RestoreTestFailed", expr: failed, ...said("critical", `The last restore test of ${of} failed`) },
    {
      alert: "RestoreTestOverdue",
      expr: olderThan(overdueAfter(schedule)),
      ...said("warning", `The restore test of ${of} is overdue`),
    },
  ];
}
