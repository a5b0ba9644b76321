import { backupNames } from "@isthmus/apps";
import { isthmus, UserError } from "@isthmus/core";
import type { LiveApplication } from "../../lib/backups/objects.ts";
import { withApplication } from "../../lib/backups/reach.ts";
import { replaceData } from "../../lib/backups/restore.ts";
import { runJob } from "../../lib/backups/run-job.ts";
import { agrees, exitCode, UsageError, type ExitCode } from "../../lib/command-line.ts";
import { retold } from "../../lib/exit.ts";
import type { StackAt } from "../../lib/pulumi/stacks.ts";

interface Wanted {
  readonly snapshot?: string | undefined;
  /** Seconds since 1970. */
  readonly at?: number | undefined;
  readonly confirm: string | undefined;
  readonly discard: boolean;
  readonly untested: boolean;
}

export function restoreApplication(options: StackAt & Wanted, application: string): Promise<ExitCode> {
  const snapshot = options.snapshot === "latest" ? undefined : options.snapshot;
  if (snapshot !== undefined && !/^[0-9a-f]{8,64}$/.test(snapshot))
    throw new UsageError(
      `--snapshot "${snapshot}" is not the id of a restic snapshot, such as 4f2a9c01. For a time, use --at.`,
    );
  if (options.untested && snapshot === undefined) throw new UsageError("--untested needs --snapshot with an id.");
  return withApplication(options, application, (app) => restoreLive(app, { ...options, snapshot }));
}

/** Tests the backup, asks, and only then stops the application. */
export async function restoreLive(app: LiveApplication, wanted: Wanted): Promise<ExitCode> {
  const { site, instance, namespace, say } = app;
  const { discard, confirm } = wanted;
  const snapshot = await choose(app, wanted);
  say(
    `${instance} stops while its volumes and databases are replaced. The present data is ${discard ? "LOST" : "backed up first"}.`,
  );
  if (!(await agrees(site, confirm, "Type the site's name to restore it:"))) return exitCode.finding;
  const command = `${isthmus} restore ${site}/${instance} --snapshot`;
  const again = `${instance} stays stopped until you run: ${command} ${snapshot}`;
  say(`If this is interrupted, ${again}`);
  try {
    const replaced = await replaceData(app, { snapshot, discard });
    say(
      `${instance} is restored and starting.${replaced === undefined ? "" : ` To undo: ${command} ${replaced.snapshot}`}`,
    );
    return exitCode.fine;
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    const giveUp = `kubectl -n ${namespace} delete configmap ${backupNames(instance).hold}`;
    throw retold(
      error,
      `${error.message}\n\n${again}\nAdd --discard if the present data cannot be saved. To start it without finishing: ${giveUp}`,
    );
  }
}

async function choose(app: LiveApplication, { snapshot, at, untested }: Wanted): Promise<string> {
  if (untested && snapshot !== undefined) return snapshot;
  app.say("Testing the backup first; this changes nothing.");
  const found = await runJob(
    app,
    "test",
    snapshot === undefined ? { AT: String(at ?? Math.ceil(Date.now() / 1000)) } : { SNAPSHOT: snapshot },
  );
  if (found === undefined) throw new UserError("The test did not report which snapshot it read. Nothing was changed.");
  app.say(`Snapshot ${found.snapshot} of ${found.time} passed.`);
  return found.snapshot;
}
