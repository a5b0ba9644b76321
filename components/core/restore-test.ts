import { readFileSync } from "node:fs";
import { z } from "zod";
import { cronSchedule } from "./cron-job.ts";
import { whenReachable } from "./capabilities/backup-store.ts";
import { confined } from "./confined.ts";
import type { Finding } from "./finding.ts";
import type { Manifest } from "./plan.ts";
import type { ServiceContext } from "./service.ts";
import { nothingToRestoreRule } from "./shared-rules.ts";
import type { SourcePath } from "./source-path.ts";
import { storeClient, type StoreAccess } from "./store-upload.ts";

/** What each container of a restore test asks for. They run one after the other. */
export const restoreTestAmounts = { requests: { memory: "128Mi", cpu: "20m" }, limits: { memory: "768Mi" } } as const;

/** When a restore test runs, in a stack file. */
export const restoreTestSchedule = cronSchedule
  .default("0 10 * * 0")
  .describe('When it runs, in cron syntax and UTC. Default: "0 10 * * 0".');

/** The key `test` of a backup. */
export const restoreTestShape = z.strictObject({ schedule: restoreTestSchedule });

/** Refuses a test, stated `at`, of backups that are never made. */
export function checkRestoreTest(
  { instance, needs }: Pick<ServiceContext<unknown>, "instance" | "needs">,
  { test, at }: { readonly test: object | undefined; readonly at: SourcePath },
): Finding[] {
  if (test === undefined || needs.find("backupStore") !== undefined) return [];
  const problem = `the backups of ${instance} are to be tested, and the site has no backup store`;
  return [{ rule: nothingToRestoreRule.id, at, problem, fix: "add `services.offsite`, or remove `test`" }];
}

interface Step {
  readonly name: string;
  readonly image: string;
  readonly command: readonly string[];
  readonly env?: readonly object[];
  readonly volumeMounts?: readonly object[];
}

/** A pod that fetches backups by rclone, and then restores them in scratch space. */
export interface RestoreTest extends StoreAccess {
  readonly fetch: {
    /** rclone's. */
    readonly image: string;
    /** In the store's bucket. */
    readonly folder: string;
    /** Subfolders by a name: the newest file anywhere below each becomes `/work/files/NAME`. Neither has a blank. */
    readonly sets: Readonly<Record<string, string>>;
    readonly maxAgeSeconds: number;
  };
  /** What restores and checks them, in order. None of them gets the store's keys. */
  readonly steps: readonly Step[];
  /** Of `/work`. */
  readonly sizeLimit: string;
  /** Further volumes, of the steps. */
  readonly volumes?: readonly object[];
  readonly securityContext: object;
}

/** Tests backups on a schedule: docs/decisions/0063-restore-tests-of-files.md. */
export function restoreTestJob(
  { name, namespace, schedule }: Readonly<Record<"name" | "namespace" | "schedule", string>>,
  test: RestoreTest,
): Manifest {
  return {
    apiVersion: "batch/v1",
    kind: "CronJob",
    metadata: { name, namespace, annotations: whenReachable(test.store) },
    spec: {
      schedule,
      timeZone: "Etc/UTC",
      concurrencyPolicy: "Forbid",
      successfulJobsHistoryLimit: 1,
      failedJobsHistoryLimit: 1,
      jobTemplate: { spec: { backoffLimit: 1, activeDeadlineSeconds: 6 * 3600, template: { spec: podOf(test) } } },
    },
  };
}

function podOf({ fetch, steps, sizeLimit, volumes = [], securityContext, ...access }: RestoreTest) {
  const client = storeClient(access);
  const variables = {
    FOLDER: `${access.store.bucket}/${fetch.folder}`,
    SETS: Object.entries(fetch.sets)
      .map((set) => set.join("="))
      .join(" "),
    MAX_AGE: String(fetch.maxAgeSeconds),
  };
  const fetching = {
    name: "fetch",
    image: fetch.image,
    command: ["/bin/sh", "-c", readFileSync(new URL("scripts/fetch-newest.sh", import.meta.url), "utf8")],
    env: [...Object.entries(variables).map(([name, value]) => ({ name, value })), ...client.env],
    envFrom: client.envFrom,
    volumeMounts: client.volumeMounts,
  };
  const containers = [fetching, ...steps].map(({ volumeMounts = [], ...container }) => ({
    ...container,
    volumeMounts: [{ name: "work", mountPath: "/work" }, ...volumeMounts],
    resources: restoreTestAmounts,
    securityContext: confined,
    terminationMessagePolicy: "FallbackToLogsOnError",
  }));
  return {
    restartPolicy: "Never",
    automountServiceAccountToken: false,
    securityContext,
    initContainers: containers.slice(0, -1),
    containers: containers.slice(-1),
    volumes: [{ name: "work", emptyDir: { sizeLimit } }, ...client.volumes, ...volumes],
  };
}
