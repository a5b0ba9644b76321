import { below, gapOf, keyText, overdueAfter, quote, toMebibytes, toSeconds, type Finding } from "@isthmus/core";
import { defineRule } from "../rules.ts";
import { backupNames, type Application } from "./request.ts";

const docs = "docs/guide/backups.md";

const rpoRule = defineRule({
  id: "schedule-misses-rpo",
  severity: "high",
  summary: "Backups are scheduled often enough to keep their recovery point objective.",
  fix: "Back up more often with `schedule`, or raise `rpo`.",
  docs,
});

const retentionRule = defineRule({
  id: "retention-keeps-one",
  severity: "critical",
  summary: "A new backup never removes the only earlier one: the new one may be of damaged data.",
  fix: "Set `keep.last` to 2 or more.",
  docs,
});

export const cannotBackUpRule = defineRule({
  id: "cannot-back-up",
  severity: "high",
  summary: "An application that asks for restic has data that one job can reach and read.",
  fix: "Change what the finding names, or remove `backup.restic`.",
  docs,
});

export const backupFindings = (app: Application): Finding[] => [
  ...missedRpo(app),
  ...onlyCopy(app),
  ...unworkable(app),
];

function missedRpo({ settings: { schedule, rpo }, from }: Application): Finding[] {
  if (rpo === undefined || toSeconds(rpo) > toSeconds(gapOf(schedule))) return [];
  const at = below(from, "backup", "restic", "rpo");
  const problem = `${quote(rpo)} cannot be kept: the schedule ${quote(schedule)} leaves up to ${gapOf(schedule)} between backups, and each takes time`;
  const fix = `set ${keyText(at)} to \`${Math.ceil(overdueAfter(schedule) / 3600)}h\`, or back up more often`;
  return [{ rule: rpoRule.id, at, problem, fix }];
}

/** The newest backup is also the newest of its day, week and month: counts of 1 all mean that one. */
function onlyCopy({ settings: { keep }, from, instance }: Application): Finding[] {
  if (Math.max(...Object.values(keep)) > 1) return [];
  const at = below(from, "backup", "restic", "keep", "last");
  const problem = `with ${keep.last} here and no other count above 1, a backup of damaged data would remove the only good copy of ${instance}`;
  return [{ rule: retentionRule.id, at, problem, fix: `set ${keyText(at)} to \`3\`` }];
}

// https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/
const longestCronJobName = 52;

function unworkable({ instance, volumes, databases, settings, from }: Application): Finding[] {
  const at = below(from, "backup", "restic");
  const names = [...volumes, ...databases].map(({ name }) => name);
  const excess = backupNames(instance).test.length - longestCronJobName;
  const found = (problem: string, fix: string): Finding => ({ rule: cannotBackUpRule.id, at, problem, fix });
  if (names.length === 0)
    return [
      found(
        `${instance} has no known volume or claimed database to back up`,
        `remove ${keyText(below(from, "backup"))}`,
      ),
    ];
  if (excess > 0)
    return [
      found(
        `the name ${quote(instance)} is too long for its CronJobs`,
        `shorten ${keyText(from)} by ${excess} characters`,
      ),
    ];
  return [
    ...names
      .filter((name, index) => names.indexOf(name) < index)
      .map((name) =>
        found(
          `two volumes or databases of ${instance} are called ${quote(name)}`,
          `rename one in ${keyText(below(from, "claims"))} or in the manifests`,
        ),
      ),
    ...(["memory", "scratch"] as const)
      .filter((key) => toMebibytes(settings[key]) < 256)
      .map((key) =>
        found(
          `${quote(settings[key])} of ${key} is too little for a restore test`,
          `set ${keyText(below(at, key))} to \`1Gi\``,
        ),
      ),
  ];
}
