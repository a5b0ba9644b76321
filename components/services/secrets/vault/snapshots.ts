import { readFileSync } from "node:fs";
import {
  gapOf,
  storeSecret,
  uploadAmounts,
  uploadJob,
  type Backup,
  type BackupStoreOffer,
  type HookPod,
  type ObjectPlan,
  type ServiceContext,
  type StoreUpload,
} from "@isthmus/core";
import { podSecurity, tlsFolder } from "./pods.ts";
import { vaultNames } from "./names.ts";
import type { PathAccess } from "./paths.ts";
import { products } from "./product.ts";
import type { VaultArgs } from "./schema.ts";
import { images } from "../pins.ts";

type Context = ServiceContext<VaultArgs>;

export const snapshotNames = { job: "snapshots", credentials: "snapshot-store" } as const;
const { job, credentials } = snapshotNames;
const script = (name: string): string => readFileSync(new URL(`scripts/${name}.sh`, import.meta.url), "utf8");

/** Where snapshots go: only a Vault that the program sets up lets the job take them. */
export function snapshotStore({ args, needs }: Pick<Context, "args" | "needs">): BackupStoreOffer | undefined {
  return args.unseal === "cluster" ? needs.find("backupStore") : undefined;
}

/** What backs up Vault's data, beside copies of its volumes. */
export function snapshotBackup(context: Pick<Context, "args" | "needs">): Backup | undefined {
  const store = snapshotStore(context);
  const { every, keep, test } = context.args.snapshots;
  const tested = test && { restoredEvery: gapOf(test.schedule) };
  return (
    store && { by: "snapshots by Vault itself", to: store.place, at: store.at, every, keeps: `${keep}d`, ...tested }
  );
}

/** The job may take a snapshot, and nothing else. https://developer.hashicorp.com/vault/api-docs/system/storage/raft */
export function snapshotAccess(context: Context): readonly PathAccess[] {
  if (snapshotStore(context) === undefined) return [];
  return [
    {
      name: job,
      policy: 'path "sys/storage/raft/snapshot" { capabilities = ["read"] }',
      serviceAccount: job,
      namespace: context.namespace,
      why: "snapshots are taken",
    },
  ];
}

/** One container after the other. */
export const snapshotPods = (context: Context): readonly HookPod[] =>
  snapshotStore(context) === undefined ? [] : [{ name: job, controller: "CronJob", requests: uploadAmounts.requests }];

export function snapshotObjects(context: Context): readonly ObjectPlan[] {
  const store = snapshotStore(context);
  if (store === undefined) return [];
  const { namespace, from } = context;
  const account = { apiVersion: "v1", kind: "ServiceAccount", metadata: { name: job, namespace } };
  return [
    storeSecret(context, { id: "snapshot-store", name: credentials, store }),
    { id: "snapshot-account", from, manifest: { ...account, automountServiceAccountToken: false } },
    cronJob(context, store),
  ];
}

/** Not at full hours, when everybody has something to do. */
const minute = 17;
const scheduleOf = (every: VaultArgs["snapshots"]["every"]): string =>
  every === "1d" ? `${minute} 3 * * *` : `${minute} */${every.slice(0, -1)} * * *`;

function cronJob(context: Context, store: BackupStoreOffer): ObjectPlan {
  const { instance, namespace, args, from } = context;
  const { full, tls } = vaultNames(context);
  const variable = (name: string, value: string) => ({ name, value });
  const audience = { audience: "vault", expirationSeconds: 600, path: "token" };
  const upload: StoreUpload = {
    store,
    secret: credentials,
    make: {
      name: "take",
      image: products[args.product].image,
      command: ["/bin/sh", "-euc", script("take-snapshot")],
      env: [
        variable("VAULT_ADDR", `https://${full}-active.${namespace}.svc:8200`),
        variable("VAULT_CACERT", `${tlsFolder}/ca.crt`),
        variable("ROLE", job),
      ],
      volumeMounts: [
        { name: "tls", mountPath: tlsFolder, readOnly: true },
        { name: "login", mountPath: "/login", readOnly: true },
      ],
    },
    bring: {
      image: images.rclone,
      script: script("store-snapshot"),
      folder: `vault/${instance}`,
      keepDays: args.snapshots.keep,
    },
    files: { name: "snapshot", mountPath: "/snapshot", sizeLimit: args.size },
    volumes: [
      { name: "tls", secret: { secretName: tls, defaultMode: 0o440, items: [{ key: "ca.crt", path: "ca.crt" }] } },
      { name: "login", projected: { sources: [{ serviceAccountToken: audience }] } },
    ],
    securityContext: podSecurity,
    serviceAccountName: job,
  };
  return {
    id: "snapshots",
    from,
    after: ["object/snapshot-store", "object/snapshot-account", "object/certificate"],
    manifest: uploadJob(
      { name: job, namespace, schedule: scheduleOf(args.snapshots.every), withinSeconds: 1800 },
      upload,
    ),
  };
}
