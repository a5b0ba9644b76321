import { readFileSync } from "node:fs";
import {
  fullName,
  gapOf,
  generated,
  opaqueSecret,
  storeSecret,
  uploadAmounts,
  uploadJob,
  type Backup,
  type BackupStoreOffer,
  type HookPod,
  type ObjectPlan,
  type StoreUpload,
} from "@isthmus/core";
import { images } from "../pins.ts";
import { mariadbNames, serverOf } from "./names.ts";
import { podSecurity } from "./security.ts";
import { testOf, type Context } from "./schema.ts";

const script = (name: string): string => readFileSync(new URL(`scripts/${name}.sh`, import.meta.url), "utf8");

interface Dumps {
  readonly store: BackupStoreOffer;
  readonly at: string;
  readonly keep: `${number}d`;
  readonly startEmptyUntil?: string | undefined;
}

/** Undefined: nobody dumps, as a person decided that, or there is no store. */
export function dumpsOf({ args: { backup }, needs }: Pick<Context, "args" | "needs">): Dumps | undefined {
  const store = needs.find("backupStore");
  return store === undefined || "none" in backup ? undefined : { ...backup, store };
}

/** In the store's bucket. */
export const dumpsFolder = ({ instance }: Pick<Context, "instance">): string => `mariadb/${instance}`;

export function dumpsBackup(context: Pick<Context, "args" | "needs">): Backup {
  const { backup } = context.args;
  if ("none" in backup) return { none: backup.none };
  const dumps = dumpsOf(context);
  if (dumps === undefined) return { none: "the site has no backup store", lacking: true };
  const { store, keep } = dumps;
  const test = testOf(context.args);
  const tested = test && { restoredEvery: gapOf(test.schedule) };
  return { by: "dumps of each database", to: store.place, at: store.at, every: "1d", keeps: keep, ...tested };
}

/** The Secret with the password of who dumps, which is also its name among what is generated. */
export const dumpsAccount = (context: Context): string | undefined =>
  dumpsOf(context) && mariadbNames(context.instance).dumps;

/** One container after the other. */
export function dumpPods(context: Context): readonly HookPod[] {
  const name = dumpsAccount(context);
  return name === undefined ? [] : [{ name, controller: "CronJob", requests: uploadAmounts.requests }];
}

export function dumpObjects(context: Context): ObjectPlan[] {
  const dumps = dumpsOf(context);
  if (dumps === undefined) return [];
  const { instance, namespace, from } = context;
  const names = mariadbNames(instance);
  const [hour, minute] = dumps.at.split(":").map(Number);
  const schedule = `${minute} ${hour} * * *`;
  return [
    opaqueSecret(context, {
      id: "dumps-account",
      name: names.dumps,
      data: { password: generated(names.dumps, "password") },
    }),
    storeSecret(context, { id: "dump-store", name: names.store, store: dumps.store }),
    {
      id: "dumps",
      from,
      after: ["object/dumps-account", "object/dump-store", "object/service"],
      manifest: uploadJob(
        { name: names.dumps, namespace, schedule, withinSeconds: 6 * 3600 },
        uploadOf(context, dumps),
      ),
    },
  ];
}

function uploadOf(context: Context, { store, keep }: Dumps): StoreUpload {
  const { instance, args } = context;
  const names = mariadbNames(instance);
  const items = [{ key: "ca.crt", path: "ca.crt" }];
  return {
    store,
    secret: names.store,
    make: {
      name: "dump",
      image: images.mariadb,
      command: ["/bin/bash", "-c", script("dump")],
      env: [
        { name: "SERVER", value: fullName(serverOf(context)) },
        { name: "MYSQL_PWD", valueFrom: { secretKeyRef: { name: names.dumps, key: "password" } } },
      ],
      volumeMounts: [{ name: "tls", mountPath: "/tls", readOnly: true }],
    },
    bring: {
      image: images.rclone,
      script: script("store-dumps"),
      folder: dumpsFolder(context),
      keepDays: Number.parseInt(keep, 10),
    },
    files: { name: "files", mountPath: "/files", sizeLimit: args.size },
    volumes: [{ name: "tls", secret: { secretName: names.tls, defaultMode: 0o440, items } }],
    securityContext: podSecurity,
  };
}
