import { readFileSync } from "node:fs";
import {
  below,
  restoreTestAlerts,
  restoreTestAmounts,
  restoreTestJob,
  toMebibytes,
  toSeconds,
  type Alert,
  type HookPod,
  type ObjectPlan,
  type ServiceContext,
} from "@isthmus/core";
import { images } from "../pins.ts";
import { keysVolume } from "./keeper.ts";
import { podSecurity } from "./pods.ts";
import { products } from "./product.ts";
import type { VaultArgs } from "./schema.ts";
import { snapshotNames, snapshotStore } from "./snapshots.ts";

type Context = ServiceContext<VaultArgs>;

const name = "snapshots-restore-test";

export const restoreTestPods = (context: Context): readonly HookPod[] =>
  restoreTest(context).map(() => ({ name, controller: "CronJob", requests: restoreTestAmounts.requests }));

export function alertsOfRestoreTest({
  instance,
  namespace,
  args,
}: Pick<Context, "instance" | "namespace" | "args">): Alert[] {
  const { test } = args.snapshots;
  return test === undefined ? [] : restoreTestAlerts({ instance, namespace, name }, { of: instance, ...test });
}

/** Restores the newest snapshot and opens it, where the stack file asks for that. */
export function restoreTest(context: Context): ObjectPlan[] {
  const { instance, namespace, args, from } = context;
  const [{ test, every }, store] = [args.snapshots, snapshotStore(context)];
  if (test === undefined || store === undefined) return [];
  const restore = {
    name: "restore",
    image: products[args.product].image,
    command: ["/bin/sh", "-c", readFileSync(new URL("scripts/test-snapshot.sh", import.meta.url), "utf8")],
    // As `scripts/configure.sh` names it.
    env: [{ name: "POLICY", value: `isthmus-${snapshotNames.job}` }],
    volumeMounts: [
      { name: "unseal", mountPath: "/vault/unseal", readOnly: true },
      { name: "tmp", mountPath: "/tmp" },
    ],
  };
  const maxAgeSeconds = toSeconds(every) + toSeconds("6h");
  const manifest = restoreTestJob(
    { name, namespace, ...test },
    {
      store,
      secret: snapshotNames.credentials,
      fetch: { image: images.rclone, folder: `vault/${instance}`, sets: { snapshot: "" }, maxAgeSeconds },
      steps: [restore],
      sizeLimit: `${2 * toMebibytes(args.size)}Mi`,
      // The server unpacks a snapshot into a temporary file.
      volumes: [...keysVolume(context), { name: "tmp", emptyDir: { sizeLimit: args.size } }],
      securityContext: podSecurity,
    },
  );
  return [{ id: "restore-test", from: below(from, "snapshots", "test"), after: ["object/snapshot-store"], manifest }];
}
