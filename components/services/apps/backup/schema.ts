import { cronSchedule, overdueAfter, shapes, toSeconds } from "@isthmus/core";
import { z } from "zod";

const kept = (count: number, what: string) =>
  z.int().min(0).max(10_000).default(count).describe(`${what} Default: ${count}.`);

/** `backup.restic` of an application. */
export const resticShape = z
  .strictObject({
    password: shapes.secretName.describe(
      "Name of the secret of this stack that encrypts the backups. Without it, nobody can read them.",
    ),
    schedule: cronSchedule
      .default("0 3 * * *")
      .describe('When to back up, in cron syntax and UTC. Default: "0 3 * * *".'),
    rpo: shapes.duration
      .optional()
      .describe(
        "How old the last good backup may be before an alert fires. Default: the longest gap in the schedule, plus 6 hours.",
      ),
    keep: z
      .strictObject({
        last: kept(3, "How many of the newest backups are kept."),
        daily: kept(7, "For how many days one backup each is kept."),
        weekly: kept(4, "For how many weeks one backup each is kept."),
        monthly: kept(6, "For how many months one backup each is kept."),
      })
      .prefault({})
      .describe("Retention. Only days, weeks and months that have a backup count. Default: 3, 7, 4 and 6."),
    test: z
      .strictObject({
        schedule: cronSchedule
          .default("0 9 * * 0")
          .describe('When it runs, in cron syntax and UTC. Default: "0 9 * * 0".'),
        readPercent: z
          .int()
          .min(1)
          .max(100)
          .default(5)
          .describe("Percent of the repository that each test downloads and verifies, chosen at random. Default: 5."),
      })
      .prefault({})
      .describe("The restore test. Default: every Sunday."),
    startEmptyUntil: z.iso
      .date('a day in quotes, such as "2026-11-30"')
      .optional()
      .describe(
        "Lets the application start empty until the end of this day, in UTC, if the store has no backup of it. Default: only in the 6 hours after its backups were first deployed.",
      ),
    memory: shapes.bytes.default("1Gi").describe("Memory limit of a backup or restore. Default: 1Gi."),
    scratch: shapes.bytes
      .default("10Gi")
      .describe("How much of a node's disk dumps, restic's cache and the restore test may use. Default: 10Gi."),
  })
  .describe("Backs up its volumes and claimed databases with restic, to the site's backup store.");

export type ResticSettings = z.output<typeof resticShape>;

export const rpoSeconds = ({ rpo, schedule: cron }: ResticSettings): number =>
  rpo === undefined ? overdueAfter(cron) : toSeconds(rpo);
