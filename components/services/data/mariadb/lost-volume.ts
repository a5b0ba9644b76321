import { readFileSync } from "node:fs";
import {
  confined,
  generated,
  opaqueSecret,
  storeClient,
  uploadAmounts,
  type Generated,
  type ObjectPlan,
} from "@isthmus/core";
import { images } from "../pins.ts";
import { dumpsFolder, dumpsOf } from "./dumps.ts";
import { mariadbNames } from "./names.ts";
import type { Context } from "./schema.ts";

interface LostVolume {
  readonly generates: readonly Generated[];
  readonly objects: readonly ObjectPlan[];
  /** What the server is made after. */
  readonly after: readonly string[];
  /** For the server's pod. */
  readonly initContainer: object;
  readonly volumes: readonly object[];
}

/**
 * What brings the databases back when the server starts on an empty volume: docs/decisions/0068-mariadb-restores-itself.md.
 * Undefined where nothing is dumped.
 */
export function lostVolume(context: Context): LostVolume | undefined {
  const dumps = dumpsOf(context);
  if (dumps === undefined) return undefined;
  const { store, startEmptyUntil } = dumps;
  const names = mariadbNames(context.instance);
  const client = storeClient({ store, secret: names.store, optional: store.peer !== undefined });
  const restored = context.claimed("mysql").filter(({ restoredByOwner }) => restoredByOwner !== true);
  // Not in the pod's spec, where a new claim would restart the server.
  const data = {
    databases: restored.map(({ ask }) => ask.database).join(" "),
    "first-deployed": generated(names.firstDeployed, "time"),
    ...(startEmptyUntil === undefined ? {} : { "start-empty-until": `${startEmptyUntil}T23:59:59Z` }),
  };
  return {
    generates: [{ name: names.firstDeployed, kind: "time" }],
    objects: [opaqueSecret(context, { id: "first-start", name: names.firstStart, data })],
    // A new server does not wait until the site with its store is linked.
    after: ["object/first-start", ...(store.peer === undefined ? ["object/dump-store"] : [])],
    initContainer: {
      name: "fetch-dumps",
      image: images.rclone,
      command: ["/bin/sh", "-c", readFileSync(new URL("scripts/fetch-lost.sh", import.meta.url), "utf8")],
      env: [{ name: "FOLDER", value: `${store.bucket}/${dumpsFolder(context)}` }, ...client.env],
      envFrom: client.envFrom,
      resources: uploadAmounts,
      securityContext: confined,
      terminationMessagePolicy: "FallbackToLogsOnError",
      volumeMounts: [
        { name: "data", mountPath: "/data" },
        { name: "first-start", mountPath: "/first-start", readOnly: true },
        ...client.volumeMounts,
      ],
    },
    volumes: [
      { name: "first-start", secret: { secretName: names.firstStart, defaultMode: 0o440 } },
      // The pod has scratch space already.
      ...client.volumes.filter(({ name }) => name !== "scratch"),
    ],
  };
}
