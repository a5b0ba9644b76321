import { readFileSync } from "node:fs";
import {
  below,
  overdueAfter,
  restoreTestAmounts,
  restoreTestJob,
  toMebibytes,
  type HookPod,
  type ObjectPlan,
} from "@isthmus/core";
import { images } from "../pins.ts";
import { dumpsFolder } from "./dumps.ts";
import { mariadbNames } from "./names.ts";
import { testOf, type Context } from "./schema.ts";
import { podSecurity } from "./security.ts";

export const restoreTestPods = (context: Context): readonly HookPod[] =>
  restoreTest(context).map(({ manifest }) => ({
    name: manifest.metadata.name,
    controller: "CronJob",
    requests: restoreTestAmounts.requests,
  }));

/** Restores the newest dump of each claimed database, where the stack file asks for that. */
export function restoreTest({ instance, namespace, args, needs, claimed, from }: Context): ObjectPlan[] {
  const [test, store] = [testOf(args), needs.find("backupStore")];
  if (test === undefined || store === undefined) return [];
  const names = mariadbNames(instance);
  const sets = Object.fromEntries(claimed("mysql").map(({ ask: { database } }) => [database, database]));
  const script = readFileSync(new URL("scripts/test-dumps.sh", import.meta.url), "utf8");
  const manifest = restoreTestJob(
    { name: names.test, namespace, ...test },
    {
      store,
      secret: names.store,
      fetch: { image: images.rclone, folder: dumpsFolder({ instance }), sets, maxAgeSeconds: overdueAfter("@daily") },
      steps: [{ name: "restore", image: images.mariadb, command: ["/bin/bash", "-c", script] }],
      // The dumps, one database, and its rows while they are sorted.
      sizeLimit: `${3 * toMebibytes(args.size)}Mi`,
      securityContext: podSecurity,
    },
  );
  return [{ id: "restore-test", from: below(from, "backup", "test"), after: ["object/dump-store"], manifest }];
}
