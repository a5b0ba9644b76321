import { readFileSync } from "node:fs";
import { below, confined, madeWith, overdueAfter, whenReachable, type HookPod, type ObjectPlan } from "@isthmus/core";
import { images } from "../pins.ts";
import { archivePath, clustersWithStore, credentials, type Backed } from "./backups.ts";
import { restoreTestName } from "./names.ts";
import { testOf, type CnpgContext } from "./schema.ts";

const script = (name: string): string => readFileSync(new URL(`scripts/${name}`, import.meta.url), "utf8");
const resources = { requests: { memory: "128Mi", cpu: "20m" }, limits: { memory: "512Mi" } } as const;
/** `postgres` in both images. */
const user = 26;

const tested = (context: CnpgContext) =>
  clustersWithStore(context).flatMap((cluster) => {
    const test = testOf(cluster.settings);
    return test === undefined ? [] : [{ ...cluster, schedule: test.schedule }];
  });

export const restoreTestPods = (context: CnpgContext): HookPod[] =>
  tested(context).map(({ name }) => ({
    name: restoreTestName(name),
    controller: "CronJob",
    requests: resources.requests,
  }));

/** A CronJob for each cluster that asks for it: docs/decisions/0053-restore-tests-of-archives.md. */
export const restoreTests = (context: CnpgContext): ObjectPlan[] =>
  tested(context).map(({ schedule, ...cluster }) => ({
    id: `restore-test-${cluster.name}`,
    from: below(context.from, "clusters", cluster.name, "backup", "test"),
    after: [`object/cluster-${cluster.name}`, `object/${credentials.id}`],
    manifest: {
      apiVersion: "batch/v1",
      kind: "CronJob",
      metadata: {
        name: restoreTestName(cluster.name),
        namespace: context.namespace,
        annotations: whenReachable(cluster.store),
      },
      spec: {
        schedule,
        timeZone: "Etc/UTC",
        concurrencyPolicy: "Forbid",
        successfulJobsHistoryLimit: 1,
        failedJobsHistoryLimit: 1,
        jobTemplate: {
          spec: { backoffLimit: 1, activeDeadlineSeconds: 6 * 3600, template: { spec: podOf(context, cluster) } },
        },
      },
    },
  }));

function podOf({ instance }: CnpgContext, { name, settings, store }: Backed) {
  const work = { name: "work", mountPath: "/work" };
  const step = { resources, securityContext: confined, terminationMessagePolicy: "FallbackToLogsOnError" };
  const common = { ARCHIVE: madeWith({ by: instance, id: `cluster-${name}` }, archivePath), WORK: work.mountPath };
  const ca = store.ca === undefined ? [] : [{ key: "ca.crt", path: "ca.crt" }];
  const fetching = {
    ...common,
    BUCKET: store.bucket,
    ENDPOINT: store.endpoint,
    RPO_SECONDS: String(overdueAfter("@daily")),
    TMPDIR: work.mountPath,
    ...(store.ca === undefined ? {} : { AWS_CA_BUNDLE: "/store/ca.crt" }),
  };
  const fetch = {
    name: "fetch",
    image: images.barman,
    command: ["/venv/bin/python3", "-c", script("fetch.py")],
    env: [...variables(fetching), ...storeKeys],
    volumeMounts: [work, ...ca.map(() => ({ name: "store", mountPath: "/store", readOnly: true }))],
  };
  const replay = {
    name: "replay",
    image: settings.image ?? images.postgresql,
    command: ["/bin/bash", "-c", script("replay.sh")],
    env: variables(common),
    volumeMounts: [work],
  };
  return {
    restartPolicy: "Never",
    automountServiceAccountToken: false,
    securityContext: {
      runAsNonRoot: true,
      runAsUser: user,
      runAsGroup: user,
      seccompProfile: { type: "RuntimeDefault" },
    },
    initContainers: [{ ...fetch, ...step }],
    containers: [{ ...replay, ...step }],
    volumes: [
      { name: work.name, emptyDir: { sizeLimit: settings.size } },
      ...ca.map((item) => ({ name: "store", secret: { secretName: credentials.name, items: [item] } })),
    ],
  };
}

const variables = (all: object) => Object.entries(all).map(([name, value]: [string, unknown]) => ({ name, value }));

const storeKeys = Object.entries({
  AWS_ACCESS_KEY_ID: "ACCESS_KEY_ID",
  AWS_SECRET_ACCESS_KEY: "SECRET_ACCESS_KEY",
  AWS_DEFAULT_REGION: "REGION",
}).map(([name, key]) => ({ name, valueFrom: { secretKeyRef: { name: credentials.name, key } } }));
