import { taintsOf, toSeconds, topologyKey, whenReachable, type Manifest } from "@isthmus/core";
import { backupNames, type Application } from "./request.ts";
import { rpoSeconds } from "./schema.ts";
import { containersOf, databaseSteps, resticStep, type Step } from "./steps.ts";

/** `postgres` in CloudNativePG's images: initdb only runs as a user that has a name. */
const scratchOwner = { user: 26, group: 26 } as const;

/** The CronJobs that back up, test and restore. The last is suspended: it is the template for `isthmus restore`. */
export function cronJobs(app: Application): readonly Manifest[] {
  const { settings, volumes } = app;
  const mounted = Object.fromEntries(volumes.map(({ name }, index) => [name, `data-${index}`]));
  const keep = Object.entries(settings.keep).map(([unit, count]) => `--keep-${unit} ${count}`);
  const tested = {
    VOLUMES: Object.keys(mounted).join(" "),
    RPO_SECONDS: String(rpoSeconds(settings)),
    READ_PERCENT: String(settings.test.readPercent),
  };
  // Dumps come before files: a file that the database does not know yet is harmless, a row without its file is not.
  const dumps = databaseSteps(app, "dump");
  return [
    cronJob(app, "backup", [...dumps, resticStep(app, { script: "backup", mounted, env: { KEEP: keep.join(" ") } })]),
    cronJob({ ...app, volumes: [], owner: scratchOwner }, "test", [
      resticStep(app, { script: "test", mounted: {}, env: tested }),
      ...databaseSteps(app, "check"),
    ]),
    cronJob(app, "restore", [...dumps, resticStep(app, { script: "restore", mounted }), ...databaseSteps(app, "load")]),
  ];
}

function cronJob(app: Application, job: "backup" | "test" | "restore", steps: readonly Step[]): Manifest {
  const { instance, namespace, needs, settings } = app;
  const { containers, volumes } = containersOf(app, steps, { holdable: job === "backup" });
  const data = app.volumes.map(({ claim }, index) => ({
    name: `data-${index}`,
    persistentVolumeClaim: { claimName: claim },
  }));
  const pod = {
    restartPolicy: "Never",
    automountServiceAccountToken: false,
    enableServiceLinks: false,
    ...(data.length === 0 ? {} : besideApplication(app)),
    ...(containers.length === 1 ? {} : { initContainers: containers.slice(0, -1) }),
    containers: containers.slice(-1),
    volumes: [...volumes, ...data],
  };
  // A first upload that takes longer is continued by the next run. A restore takes as long as it takes.
  const deadline = job === "restore" ? {} : { activeDeadlineSeconds: toSeconds("3d") };
  return {
    apiVersion: "batch/v1",
    kind: "CronJob",
    metadata: { name: backupNames(instance)[job], namespace, annotations: whenReachable(needs.get("backupStore")) },
    spec: {
      schedule: { backup: settings.schedule, test: settings.test.schedule, restore: "@yearly" }[job],
      timeZone: "Etc/UTC",
      ...(job === "restore" ? { suspend: true } : {}),
      concurrencyPolicy: "Forbid",
      successfulJobsHistoryLimit: 1,
      failedJobsHistoryLimit: 1,
      // A test that is repeated would read another sample, and hide the damage that it found.
      jobTemplate: { spec: { backoffLimit: job === "backup" ? 3 : 0, ...deadline, template: { spec: pod } } },
    },
  };
}

function besideApplication({ beside, site }: Application) {
  const term = { topologyKey: topologyKey.node, labelSelector: { matchLabels: beside } };
  return {
    affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } },
    tolerations: taintsOf(site.topology.nodes),
  };
}
