import { formatSeconds, restoreTestAlerts, watchedCronJob, type Alert } from "@isthmus/core";
import { backupNames, type BackupContext } from "./request.ts";
import { rpoSeconds, type ResticSettings } from "./schema.ts";

/** On an application's backups and their restore test. */
export function backupAlerts(
  { instance, namespace }: Pick<BackupContext, "instance" | "namespace">,
  settings: ResticSettings,
): readonly Alert[] {
  const [names, rpo] = [backupNames(instance), rpoSeconds(settings)];
  const { failed, olderThan, missing, said } = watchedCronJob({ instance, namespace, name: names.backup });
  return [
    {
      alert: "BackupTooOld",
      expr: `${olderThan(rpo)} or ${missing}`,
      ...said("critical", `${instance} has no good backup from the last ${formatSeconds(rpo)}`),
    },
    { alert: "BackupFailed", expr: failed, ...said("warning", `The last backup of ${instance} failed`) },
    ...restoreTestAlerts({ instance, namespace, name: names.test }, { of: instance, schedule: settings.test.schedule }),
  ];
}
