import { readFileSync } from "node:fs";
import {
  defineService,
  gapOf,
  madeWith,
  nothingToRestoreRule,
  restoreTestAlerts,
  restoreTestAmounts,
  restoreTestJob,
  restoreTestSchedule,
  secret,
  shapes,
  storeSecret,
  wholeNamespace,
  type Finding,
  type ObjectPlan,
  type RestoreTest,
  type ServiceContext,
} from "@isthmus/core";
import { z } from "zod";
import { images } from "../pins.ts";

const schema = z.strictObject({
  accessKey: shapes.secretName.describe(
    "Name of the secret of this stack that holds the id of a key for the bucket of `kubernetes.snapshots.s3`. Use a key that can only read.",
  ),
  secretKey: shapes.secretName.describe("Name of the secret of this stack that holds its secret key."),
  schedule: restoreTestSchedule,
});

type Args = z.infer<typeof schema>;
type Context = ServiceContext<Args>;

const name = "etcd-restore-test";
const nobody = 65_534;

/** A service of its own, as it brings a key of the snapshots' bucket into the cluster: docs/decisions/0063-restore-tests-of-files.md. */
export const etcdRestoreTest = defineService<Args>({
  name,
  summary:
    "Restores the newest snapshot of etcd into scratch space on a schedule, and checks that it is this cluster's.",
  schema,
  requires: () => [],
  provides: [],
  check,
  footprint: ({ args }) => ({
    workloads: [],
    podSecurity: "restricted",
    hooks: [{ name, controller: "CronJob", requests: restoreTestAmounts.requests }],
    restoresEtcdEvery: gapOf(args.schedule),
  }),
  alerts: ({ namespace, args: { schedule } }) =>
    restoreTestAlerts({ instance: "kubernetes", namespace, name }, { of: "etcd", schedule }),
  watched: wholeNamespace,
  charts: () => [],
  objects,
});

function check({ site, from }: Context): Finding[] {
  if (site.kubernetes.snapshots.store !== undefined) return [];
  const problem = "the snapshots of etcd stay on the servers, where no job can fetch them";
  return [
    { rule: nothingToRestoreRule.id, at: from, problem, fix: "add `kubernetes.snapshots.s3`, or remove this service" },
  ];
}

function objects(context: Context): ObjectPlan[] {
  const { instance, namespace, args, site, from } = context;
  const { store: stated, oldestMinutes } = site.kubernetes.snapshots;
  if (stated === undefined) return [];
  const { folder, ...bucket } = stated;
  const store = {
    ...bucket,
    accessKey: secret(args.accessKey),
    secretKey: secret(args.secretKey),
    place: bucket.endpoint,
  };
  const test: RestoreTest = {
    store,
    secret: name,
    fetch: { image: images.rclone, folder, sets: { snapshot: "" }, maxAgeSeconds: oldestMinutes * 60 },
    steps: steps(instance),
    // Twice the largest database that etcd suggests: https://etcd.io/docs/v3.6/dev-guide/limit/
    sizeLimit: "16Gi",
    securityContext: {
      runAsNonRoot: true,
      runAsUser: nobody,
      runAsGroup: nobody,
      fsGroup: nobody,
      seccompProfile: { type: "RuntimeDefault" },
    },
  };
  return [
    storeSecret(context, { id: "store", name, store }),
    // The API server gives it an id, and writes that to etcd unencrypted.
    { id: "canary", from, manifest: { apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace } } },
    {
      id: "restore-test",
      from,
      after: ["object/store", "object/canary"],
      manifest: restoreTestJob({ name, namespace, schedule: args.schedule }, test),
    },
  ];
}

const steps = (instance: string): RestoreTest["steps"] => [
  {
    // It checks the hash that etcd appended to the snapshot: https://etcd.io/docs/v3.6/op-guide/recovery/#integrity-checks
    name: "restore",
    image: images.etcd,
    command: ["/usr/local/bin/etcdutl", "snapshot", "restore", "/work/files/snapshot", "--data-dir=/work/data"],
  },
  {
    // The image of etcd has no shell.
    name: "compare",
    image: images.rclone,
    command: ["/bin/sh", "-c", readFileSync(new URL("scripts/find-canary.sh", import.meta.url), "utf8")],
    env: [{ name: "CANARY", value: madeWith({ by: instance, id: "canary" }, "metadata.uid") }],
  },
];
