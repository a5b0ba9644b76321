import { alertsFire, hasPromtool } from "../../../../tests/kits/alerts/promtool.ts";
import { backupAlerts, resticShape } from "./index.ts";

const settings = resticShape.parse({ password: "key", schedule: "@hourly", rpo: "2h", test: { schedule: "@hourly" } });
const rules = backupAlerts({ instance: "photos", namespace: "photos" }, settings);
const labelsOf = (job: string) => [{ cronjob: `photos-${job}`, namespace: "photos" }];
const seriesOf = (job: string, values: Readonly<Record<string, string>>) =>
  Object.fromEntries(
    Object.entries(values).map(([name, value]) => [
      `kube_cronjob_${name}{cronjob="photos-${job}",namespace="photos"}`,
      value,
    ]),
  );

describe("alerts of an application's backups", () => {
  before(hasPromtool);

  for (const [job, failed, late, limit] of [
    ["backup", "BackupFailed", "BackupTooOld", 120],
    ["restore-test", "RestoreTestFailed", "RestoreTestOverdue", 420],
  ] as const) {
    it(`fire when a ${job} fails, but not while it runs, and again when the last good one is too old`, () => {
      // The first run succeeds after 30 minutes; the second starts at 60 and fails at 90.
      const series = seriesOf(job, {
        created: "0x600",
        status_last_schedule_time: "1x59 3600x540",
        status_active: "1x29 0x29 1x29 0x510",
        status_last_successful_time: "_x30 1800x570",
      });
      alertsFire({ rules }, series, [
        ...["25m", "55m", "85m"].map((at) => ({ alert: failed, at, labels: [] })),
        { alert: failed, at: "110m", labels: labelsOf(job) },
        { alert: late, at: `${limit + 40}m`, labels: [] },
        { alert: late, at: `${limit + 50}m`, labels: labelsOf(job) },
      ]);
    });
  }

  it("fire when no backup ever ran, or its CronJob is gone", () => {
    for (const created of ["0x200", "0x10"])
      alertsFire({ rules }, seriesOf("backup", { created }), [
        { alert: "BackupTooOld", at: "150m", labels: labelsOf("backup") },
      ]);
  });
});
