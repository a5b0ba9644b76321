import { readFileSync } from "node:fs";
import {
  databaseEntries,
  gapOf,
  generated,
  joined,
  opaqueSecret,
  secret,
  type Backup,
  type BackupStoreOffer,
  type Generated,
  type HookPod,
  type ObjectPlan,
} from "@isthmus/core";
import { backupFindings } from "./checks.ts";
import { cronJobs } from "./jobs.ts";
import { backupNames, type Application, type BackupContext, type BackupRequest } from "./request.ts";
import type { ResticSettings } from "./schema.ts";
import { guardOf, stepRequests } from "./steps.ts";

export { backupAlerts } from "./alerts.ts";
export { resticShape } from "./schema.ts";

/** Everything that a service needs to be backed up with restic. It must require `backupStore`. */
export function resticBackup(context: BackupContext, request: BackupRequest) {
  const app = { ...context, ...request };
  const [local, store] = [[scripts(app), ...databaseSecrets(app)], storeSecret(app)];
  const idsOf = (objects: readonly ObjectPlan[]) => objects.map(({ id }) => `object/${id}`);
  const after = idsOf([...local, store]);
  const jobs = cronJobs(app).map((manifest): ObjectPlan => ({
    id: `restic-${manifest.metadata.name}`,
    from: app.from,
    after,
    manifest,
  }));
  const waits: { readonly after: readonly string[]; readonly doesNotWait?: string } =
    app.needs.get("backupStore").peer === undefined
      ? { after }
      : { after: idsOf(local), doesNotWait: "its first start waits for the site that has its backups" };
  return {
    /** For `stores.backup` of the footprint. */
    stated: statedBackup(app.needs.get("backupStore"), request.settings),
    hooks: jobs.map(({ manifest }): HookPod => ({
      name: manifest.metadata.name,
      controller: "CronJob",
      requests: stepRequests,
    })),
    objects: [...local, store, ...jobs],
    generates: [{ name: backupNames(app.instance).firstDeployed, kind: "time" }] satisfies Generated[],
    findings: backupFindings(app),
    /** For the object of each guarded workload. */
    waits,
    /** Init containers, to be put first, and volumes for a pod. `mounted`: its volumes, by their names in backups. */
    guard: (mounted: Readonly<Record<string, string>>) => guardOf(app, mounted),
  };
}

/** The backup as footprints state it. */
export function statedBackup({ place, at }: BackupStoreOffer, { schedule, keep, test }: ResticSettings): Backup {
  const keeps = Object.entries(keep).flatMap(([unit, count]) => (count === 0 ? [] : [`${count} ${unit}`]));
  return {
    by: "restic",
    to: place,
    at,
    every: gapOf(schedule),
    keeps: keeps.join(", "),
    restoredEvery: gapOf(test.schedule),
  };
}

const scriptNames = [
  "common",
  "repository",
  "parts",
  "embedded",
  "guard",
  "backup",
  "restore",
  "test",
  "database",
  "postgres",
  "mysql",
];

/** In a ConfigMap, so that a change to them restarts no application. */
function scripts({ instance, namespace, from }: Application): ObjectPlan {
  const read = (name: string) =>
    [`${name}.sh`, readFileSync(new URL(`scripts/${name}.sh`, import.meta.url), "utf8")] as const;
  const metadata = { name: backupNames(instance).scripts, namespace };
  const data = Object.fromEntries(scriptNames.map(read));
  return { id: "backup-scripts", from, manifest: { apiVersion: "v1", kind: "ConfigMap", metadata, data } };
}

function storeSecret(app: Application): ObjectPlan {
  const { endpoint, bucket, region, accessKey, secretKey, ca } = app.needs.get("backupStore");
  const { startEmptyUntil } = app.settings;
  const server = typeof endpoint === "string" ? endpoint.replace(/\/+$/, "") : endpoint;
  const data = {
    repository: joined("s3:", server, `/${bucket}/restic/${app.site.name}/${app.instance}`),
    password: secret(app.settings.password),
    region,
    "access-key": accessKey,
    "secret-key": secretKey,
    ...(ca === undefined ? {} : { "ca.crt": ca }),
    "first-deployed": generated(backupNames(app.instance).firstDeployed, "time"),
    ...(startEmptyUntil === undefined ? {} : { "start-empty-until": `${startEmptyUntil}T23:59:59Z` }),
  };
  return opaqueSecret(app, { id: "backup-store", name: backupNames(app.instance).store, data });
}

const databaseSecrets = (app: Application): ObjectPlan[] =>
  app.databases.map(({ name, kind, grant }) =>
    opaqueSecret(app, {
      id: `backup-db-${name}`,
      name: backupNames(app.instance).database(name),
      data: databaseEntries(kind === "postgres" ? "postgresql" : kind)(grant),
    }),
  );
