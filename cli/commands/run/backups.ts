import { observe } from "../../lib/backups/observed.ts";
import { withApplication, withCluster } from "../../lib/backups/reach.ts";
import { describeBackups, problemsOf } from "../../lib/backups/report.ts";
import { runJob } from "../../lib/backups/run-job.ts";
import { storedAt } from "../../lib/backups/stored.ts";
import { declaredSite } from "../../lib/cluster/deployed.ts";
import { exitCode, say, UsageError, type ExitCode } from "../../lib/command-line.ts";
import type { StackAt } from "../../lib/pulumi/stacks.ts";
import { styleOf } from "../../lib/terminal/style.ts";

type Options = StackAt & { readonly application: string | undefined } & Readonly<
    Record<"planned" | "json" | "now" | "accept" | "test", boolean>
  >;

export async function backups(options: Options): Promise<ExitCode> {
  const { site, application, now, accept, test } = options;
  if (accept && !now) throw new UsageError("--accept only goes with --now.");
  if (!now && !test) return tell(options);
  if (application === undefined) throw new UsageError(`--now and --test need an application: ${site}/NAME.`);
  await withApplication(options, application, async (app) => {
    if (now)
      say(`Backed up as snapshot ${(await runJob(app, "backup", accept ? { ACCEPT: "yes" } : {}))?.snapshot ?? "?"}.`);
    if (test) say(`Snapshot ${(await runJob(app, "test"))?.snapshot ?? "?"} passed the restore test.`);
  });
  return exitCode.fine;
}

async function tell(options: Options): Promise<ExitCode> {
  const { site, application, planned, json } = options;
  const declared = declaredSite(options);
  const wanted = storedAt(declared).filter(({ service }) => service === (application ?? service));
  if (wanted.length === 0)
    throw new UsageError(`${site} has no service "${application ?? ""}" that is known to store data.`);
  const found = planned ? wanted : await withCluster(options, (api) => observe(api, wanted));
  const now = new Date();
  const stored = found.map((one) => ({ ...one, problems: problemsOf(one, now) }));
  const unknown = declared.services
    .filter(({ footprint }) => application === undefined && footprint.notStated !== undefined)
    .map(({ instance }) => instance);
  if (json) say(JSON.stringify({ site, stored, unknown }, undefined, 2));
  else {
    say(describeBackups(found, now, styleOf(process.stdout, process.env)));
    if (unknown.length > 0) say(`\nWhat these store is not known: ${unknown.join(", ")}.`);
  }
  return stored.some(({ problems }) => problems.length > 0) ? exitCode.finding : exitCode.fine;
}
