import { formatMebibytes, formatSeconds, toSeconds } from "@isthmus/core";
import { table } from "../terminal/layout.ts";
import type { Style } from "../terminal/style.ts";
import type { KeyInState } from "./keys.ts";
import type { Observed, Runs } from "./observed.ts";
import type { Witness } from "./stored.ts";
import { describeSurvival } from "./survival.ts";

const ageOf = (at: string, now: Date): number => (now.getTime() - Date.parse(at)) / 1000;

/** What needs attention. A missing backup only does if nobody decided so. */
export function problemsOf(
  { backup, last, test, notAsked, rpoSeconds = Infinity }: Observed,
  now: Date,
): readonly string[] {
  if ("none" in backup) return backup.lacking === true ? ["nobody decided that this may be lost"] : [];
  const judge = (what: string, runs: Runs | undefined, limit: number): string[] => {
    if (runs === undefined) return [];
    const failed =
      runs.failure === undefined ? [] : [`the latest ${what} failed: ${runs.failure.split("\n").at(-1) ?? ""}`];
    if (runs.at === undefined) return [`no ${what} has succeeded yet`, ...failed];
    const age = ageOf(runs.at, now);
    if (age < -300) return [`the last ${what} is dated in the future: check the clocks`, ...failed];
    return age > limit ? [`the last good ${what} is older than ${formatSeconds(limit)}`, ...failed] : failed;
  };
  return [
    ...(notAsked === undefined ? [] : [`its backups could not be looked up: ${notAsked}`]),
    ...judge("backup", last, rpoSeconds),
    ...judge("restore test", test, toSeconds(backup.restoredEvery ?? "1d") + toSeconds("6h")),
  ];
}

/** How to get a restore test, or why there is none. */
const withoutTest: Readonly<Record<Witness["kind"], string>> = {
  job: "add `test: {}` to the service's `backup` or `snapshots`",
  postgres: "add `test: {}` to the cluster's `backup`",
  etcd: "add the service `etcd-restore-test`",
  longhorn: "Longhorn's backups cannot be tested on a schedule; restore one by hand, or use `backup.restic`",
  proxmox: "no VM is restored on a schedule; a Backup Server's own verification is reported",
};
const untested = ({ witness }: Observed): string => (witness === undefined ? "" : `: ${withoutTest[witness.kind]}`);

function factsOf(one: Observed, now: Date): readonly (readonly string[])[] {
  const { backup, last, test, rpoSeconds = 0 } = one;
  if ("none" in backup)
    return [
      ["no backup", backup.none],
      ["3-2-1", describeSurvival(one)],
    ];
  const ago = (runs: Runs | undefined): string => {
    if (runs === undefined) return "not known";
    return runs.at === undefined ? "never" : `${formatSeconds(ageOf(runs.at, now))} ago`;
  };
  const whole = backup.by === "restic" ? " for the whole application" : "";
  const size = last?.bytes === undefined ? "" : `, ${formatMebibytes(last.bytes / 2 ** 20)}${whole}`;
  return [
    [
      "backup",
      `${backup.by}, every ${backup.every}, to ${backup.to}${backup.keeps === undefined ? "" : `; keeps ${backup.keeps}`}`,
    ],
    ["last good", `${ago(last)} (RPO ${formatSeconds(rpoSeconds)})${size}`],
    [
      "restore test",
      backup.restoredEvery === undefined
        ? `none${untested(one)}`
        : `every ${backup.restoredEvery}; last passed: ${ago(test)}`,
    ],
    ["3-2-1", describeSurvival(one)],
  ];
}

/** One paragraph for each thing stored; those of a service that share all facts share a paragraph. */
export function describeBackups(all: readonly Observed[], now: Date, style: Style): string {
  const paragraphs = new Map<string, { service: string; what: string[]; lines: string[] }>();
  for (const one of all) {
    const lines = table([...factsOf(one, now), ...problemsOf(one, now).map((problem) => ["PROBLEM", problem])], style);
    const key = JSON.stringify([one.service, lines]);
    paragraphs.set(key, { service: one.service, what: [...(paragraphs.get(key)?.what ?? []), one.what], lines });
  }
  return [...paragraphs.values()]
    .map(({ service, what, lines }) => [`${style.ink.bold(service)}: ${what.join(", ")}`, ...lines].join("\n"))
    .join("\n\n");
}

export function describeKey({ service, name, keptAt, inState }: KeyInState, style: Style): string {
  const rows = [
    ["backup", `the stack's state, at ${keptAt.join(" and ")}; the key never changes`],
    ["in the state", inState === undefined ? "not known" : inState ? "yes" : "no"],
    ...(inState === false ? [["PROBLEM", "the state lacks it: run pulumi up if it is new, or restore the state"]] : []),
  ];
  return [`${style.ink.bold(service)}: the key ${name}`, ...table(rows, style)].join("\n");
}
