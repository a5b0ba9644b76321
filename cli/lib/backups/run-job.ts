import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { backupNames } from "@isthmus/apps";
import { UserError } from "@isthmus/core";
import { MissingError } from "../exit.ts";
import { endOf, list, outcomeOf, pathOf, type Listed, type LiveApplication, type Report } from "./objects.ts";

type Variables = Readonly<Record<string, string>>;

/**
 * Runs one of the application's CronJobs now, with further variables for its scripts, and waits for its end.
 * @throws {UserError} with the job's own message if it fails.
 */
export async function runJob(
  app: LiveApplication,
  kind: "backup" | "test" | "restore",
  variables: Variables = {},
): Promise<Report | undefined> {
  const wanted = backupNames(app.instance)[kind];
  const cronJob = (await list(app, "cronjobs")).find(({ metadata }) => metadata.name === wanted);
  if (cronJob === undefined)
    throw new MissingError(`The cluster has no CronJob ${wanted}. Run: pulumi up --stack ${app.site}`);
  // A CronJob counts the successes of the jobs it owns. Trying an old snapshot must not count as a passed restore test.
  const job = jobOf(cronJob, variables, { counts: kind !== "test" || Object.keys(variables).length === 0 });
  await app.api.create(pathOf(app, "jobs"), job);
  app.say(`Started the job ${app.namespace}/${job.metadata.name}.`);
  return await awaitJob(app, job.metadata.name);
}

function jobOf(
  { metadata: { name, uid }, spec }: Listed<"cronjobs">,
  variables: Variables,
  { counts }: { readonly counts: boolean },
) {
  const { template, ...rest } = spec.jobTemplate.spec;
  const added = Object.entries(variables).map(([key, value]) => ({ name: key, value }));
  const told = (key: "containers" | "initContainers") =>
    template.spec[key].map((one) => ({ ...one, env: [...one.env, ...added] }));
  const owner = { apiVersion: "batch/v1", kind: "CronJob", name, uid, controller: true };
  return {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { name: `${name}-${randomBytes(3).toString("hex")}`, ownerReferences: counts ? [owner] : [] },
    spec: {
      ...rest,
      backoffLimit: 0,
      ...(counts ? {} : { ttlSecondsAfterFinished: 3600 }),
      template: {
        ...template,
        spec: { ...template.spec, initContainers: told("initContainers"), containers: told("containers") },
      },
    },
  };
}

/** A restore may take hours: the API may be away for a minute of them. */
async function patiently<T>(ask: () => Promise<T>): Promise<T> {
  for (const deadline = Date.now() + 60_000; ;) {
    try {
      return await ask();
    } catch (error) {
      if (Date.now() > deadline) throw error;
      await sleep(2000);
    }
  }
}

async function awaitJob(app: LiveApplication, name: string): Promise<Report | undefined> {
  for (let said: string | undefined; ;) {
    const job = (await patiently(() => list(app, "jobs"))).find(({ metadata }) => metadata.name === name);
    if (job === undefined) throw new UserError(`The job ${name} was deleted before it finished.`);
    const { report, reason } = outcomeOf(job, await patiently(() => list(app, "pods")));
    const end = endOf(job)?.type;
    if (end === "Complete") return report;
    if (end === "Failed") throw new UserError(`The job ${name} failed:\n${reason ?? "it gave no reason"}`);
    if (reason !== undefined && reason !== said) app.say(`  ${reason.split("\n").at(-1) ?? ""}`);
    said = reason;
    await sleep(500);
  }
}
