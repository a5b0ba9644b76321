import { setTimeout as sleep } from "node:timers/promises";
import { backupNames } from "@isthmus/apps";
import { getAt, UserError } from "@isthmus/core";
import { endOf, list, ownedBy, pathOf, type Listed, type LiveApplication, type Report } from "./objects.ts";
import { runJob } from "./run-job.ts";

/**
 * Stops the application, replaces its data and starts it again; returns the snapshot of what was replaced. If it fails or is
 * interrupted, the application stays stopped, and it can be run again.
 */
export async function replaceData(
  app: LiveApplication,
  { snapshot, discard }: { readonly snapshot: string; readonly discard: boolean },
): Promise<Report | undefined> {
  const { api, instance } = app;
  const name = backupNames(instance).hold;
  const path = `${pathOf(app, "configmaps")}/${name}`;
  const hold = { metadata: { name }, data: { snapshot } };
  if ((await api.merge(path, hold)) === undefined) await api.create(pathOf(app, "configmaps"), hold);
  const attempt = String(getAt(await api.get(path), "metadata.uid"));
  app.say(`Stopping ${instance}.`);
  await stopWriters(app);
  const replaced = await runJob(app, "restore", {
    SNAPSHOT: snapshot,
    ATTEMPT: attempt,
    ...(discard ? { DISCARD: "yes" } : {}),
  });
  const held = (await livePods(app)).filter(obeysHold(app));
  await api.remove(path);
  // Otherwise they would wait for the kubelet's back-off, up to five minutes.
  await removePods(app, held);
  return replaced;
}

const livePods = async (app: LiveApplication) =>
  (await list(app, "pods")).filter(({ status }) => !["Succeeded", "Failed"].includes(status.phase));

const obeysHold =
  ({ instance }: LiveApplication) =>
  ({ spec }: Listed<"pods">): boolean =>
    [...spec.initContainers, ...spec.containers]
      .flatMap(({ env }) => env)
      .some(({ valueFrom }) => valueFrom?.configMapKeyRef?.name === backupNames(instance).hold);

async function removePods(app: LiveApplication, pods: readonly Listed<"pods">[]): Promise<void> {
  for (const { metadata } of pods) await app.api.remove(`${pathOf(app, "pods")}/${metadata.name}`);
}

/** The application's pods, a running backup, and the job of an interrupted restore. Pods that replace them wait in their first container. */
async function stopWriters(app: LiveApplication): Promise<void> {
  const { backup, restore } = backupNames(app.instance);
  const jobs = (await list(app, "jobs"))
    .filter(ownedBy(backup, restore))
    .filter((job) => endOf(job) === undefined)
    .map(({ metadata }) => metadata.name);
  for (const job of jobs) await app.api.remove(`${pathOf(app, "jobs")}/${job}?propagationPolicy=Foreground`);
  const writers = async () => (await livePods(app)).filter((pod) => obeysHold(app)(pod) || ownedBy(...jobs)(pod));
  let left = await writers();
  const before = new Set(left.map(({ metadata }) => metadata.uid));
  for (const deadline = Date.now() + 600_000; left.length > 0;) {
    if (Date.now() > deadline)
      throw new UserError(
        `These pods do not stop: ${left.map(({ metadata }) => metadata.name).join(", ")}. Check their nodes.`,
      );
    await removePods(app, left);
    await sleep(1000);
    left = (await writers()).filter(({ metadata, status }) => before.has(metadata.uid) || status.phase === "Running");
  }
}
