import { generated, type SetUp } from "@isthmus/core";
import { loadScript } from "@isthmus/remote/script";
import { secretsOf } from "./names.ts";
import { cacheWords, projectWords } from "./projects.ts";
import { replicationParameters, sourceChanges } from "./replication.ts";
import { robotPasswords, robotWords } from "./robots.ts";
import type { Context } from "./schema.ts";

const script = loadScript(new URL("scripts/set-up.sh", import.meta.url));

/** Harbor's schedules begin with seconds, which have to be 0: ValidateCronString in src/common/utils/utils.go. */
function dailyAt(time: string, hoursLater = 0): string {
  const [hour = 0, minute = 0] = time.split(":").map(Number);
  return `0 ${minute} ${(hour + hoursLater) % 24} * * *`;
}

/** What Harbor has no file for: a server of the cluster makes it by Harbor's API. */
export function harborSetUp(context: Context): SetUp {
  const { instance, namespace, args } = context;
  const { keys, robots } = secretsOf(context);
  return {
    script,
    parameters: {
      INSTANCE: instance,
      NAMESPACE: namespace,
      KEYS_SECRET: keys,
      ROBOTS_SECRET: robots,
      MARK: "isthmus",
      PROJECTS: projectWords(args),
      ROBOTS: robotWords(context),
      CACHES: cacheWords(args),
      CLEAN_UP: dailyAt(args.cleanUp),
      // What went by then leaves the bucket.
      COLLECT: dailyAt(args.cleanUp, 1),
      ...replicationParameters(context),
      WAIT_SECONDS: 300,
    },
    again: [...robotPasswords(context).map((name) => generated(name, "fingerprint")), ...sourceChanges(context)],
  };
}
