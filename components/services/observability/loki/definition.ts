import {
  below,
  defineService,
  fullName,
  opaqueSecret,
  toMebibytes,
  type Claim,
  type ClaimContext,
  type ObjectPlan,
  type Workload,
} from "@isthmus/core";
import { volumeFacts } from "../volume-facts.ts";
import { alerts } from "./alerts.ts";
import { dashboard } from "./dashboard.ts";
import { chartNotes } from "./chart-notes.ts";
import { lokiRelease } from "./release.ts";
import { bucketOf, port, schema, type Args, type Context } from "./schema.ts";

/** Logs of the site, in one process on a bucket. Facts: https://grafana.com/docs/loki/latest/get-started/deployment-modes/#monolithic-mode */
export const loki = defineService<Args>({
  name: "loki",
  summary: "Loki keeps the site's logs in a bucket, where Grafana searches them.",
  schema,
  requires: () => ["volumes"],
  claims,
  provides: ["logs"],
  offers: ({ instance, namespace }) => ({
    logs: { endpoint: `http://${fullName({ service: instance, namespace })}:${String(port)}` },
  }),
  footprint: (context) => ({ workloads: [server(context)], podSecurity: "restricted" }),
  alerts: () => alerts,
  dashboard,
  chartNotes,
  charts: (context) => [lokiRelease(context)],
  objects: (context) => (context.args.store === "volume" ? [] : [bucketSecret(context)]),
});

function claims({ instance, args, from }: ClaimContext<Args>): Claim[] {
  if (args.store === "volume") return [];
  return [{ capability: "objectStore", id: bucketOf({ instance }), ask: { bucket: instance }, from }];
}

/** As Loki's configuration names them, and AWS' own library, which it is built with. */
function bucketSecret(context: Context): ObjectPlan {
  const { accessKey, secretKey, ca } = context.needs.granted("objectStore", bucketOf(context));
  const data = {
    AWS_ACCESS_KEY_ID: accessKey,
    AWS_SECRET_ACCESS_KEY: secretKey,
    ...(ca === undefined ? {} : { "ca.crt": ca }),
  };
  return opaqueSecret(context, { id: "bucket", name: bucketOf(context), data });
}

function server({ instance, args, site, needs, from }: Context): Workload {
  const inBucket = args.store === "bucket";
  return {
    name: "server",
    controller: "StatefulSet",
    members: { perSite: { [site.name]: 1 } },
    selector: { "app.kubernetes.io/name": "loki", "app.kubernetes.io/instance": instance },
    requests: { memory: args.memory, cpu: "50m" },
    sizedBy: [below(from, "memory")],
    limits: { memory: `${toMebibytes(args.memory) * 2}Mi` },
    architectures: ["amd64", "arm64"],
    uses: [
      { capability: "volumes", to: ["start", "read", "write"] },
      // What is new waits on its volume while the bucket is away.
      ...(inBucket ? [{ capability: "objectStore", to: ["start", "read"] } as const] : []),
    ],
    reads: { kind: "any" },
    writes: { kind: "any" },
    restarts: { by: "itself", within: "3m" },
    runsOn: { required: [], preferred: [], tolerations: [], spread: [] },
    reaches: [],
    admits: [{ port, from: ["logs", "metrics"] }],
    stores: {
      what: inBucket ? "logs of the last two hours, and an index of the others" : "logs",
      size: args.size,
      sizedBy: [below(from, "size")],
      ...volumeFacts(needs, { backedUp: false }),
      backup: {
        none: inBucket
          ? "everything older than two hours is in the bucket, the index too"
          : `logs are forgotten after ${args.retention} anyway`,
      },
    },
  };
}
