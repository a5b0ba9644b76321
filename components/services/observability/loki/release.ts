import { passwordMarks, type ReleasePlan } from "@isthmus/core";
import { charts } from "../pins.ts";
import { bucketOf, port, type Context } from "./schema.ts";

const authorityFolder = "/etc/loki/authority";
const off = { enabled: false };
const none = { replicas: 0 };

/** The chart's monolithic mode: https://github.com/grafana-community/helm-charts/blob/loki-18.11.0/charts/loki/monolithic-values.yaml */
export function lokiRelease(context: Context): ReleasePlan {
  const { instance, namespace, args } = context;
  return {
    name: instance,
    namespace,
    chart: charts.loki,
    timeout: "10m",
    ...(args.store === "bucket" ? { after: ["object/bucket"] } : {}),
    values: {
      fullnameOverride: instance,
      deploymentMode: "Monolithic",
      // No rules of its own: Prometheus alerts. So it needs nothing of the API server.
      sidecar: { rules: off },
      rbac: { namespaced: true },
      serviceAccount: { automountServiceAccountToken: false },
      loki: configuration(context),
      singleBinary: {
        // By default the volume, and the logs on it, would be deleted with the release, or when somebody scales it to 0.
        persistence: { enableStatefulSetAutoDeletePVC: false },
        podAnnotations: {
          "prometheus.io/scrape": "true",
          "prometheus.io/port": String(port),
          ...passwordMarks(args.store === "bucket" ? context.needs.granted("objectStore", bucketOf(context)) : {}),
        },
        ...(args.store === "bucket" ? keys(context) : {}),
      },
      ...{ backend: none, read: none, write: none },
      ...{ chunksCache: off, resultsCache: off, lokiCanary: off, test: off, gateway: off, ruler: off },
    },
    pods: {
      server: {
        replicas:
          args.store === "bucket"
            ? "singleBinary.replicas"
            : { byChart: "without a bucket the chart runs exactly one" },
        requests: "singleBinary.resources.requests",
        limits: "singleBinary.resources.limits",
        // There is one: the chart's default, to keep several apart, would stay beside what is stated.
        affinity: { at: "singleBinary.affinity", as: (stated) => ({ podAntiAffinity: null, ...(stated as object) }) },
        tolerations: "singleBinary.tolerations",
        priority: "singleBinary.priorityClassName",
        storageSize: "singleBinary.persistence.size",
        storageClass: "singleBinary.persistence.storageClass",
      },
    },
  };
}

/** What opens the bucket, and the CA that signed its certificate. */
function keys(context: Context) {
  const { ca } = context.needs.granted("objectStore", bucketOf(context));
  const secretName = bucketOf(context);
  return {
    extraEnvFrom: [{ secretRef: { name: secretName } }],
    ...(ca === undefined
      ? {}
      : {
          extraVolumes: [{ name: "authority", secret: { secretName, items: [{ key: "ca.crt", path: "ca.crt" }] } }],
          extraVolumeMounts: [{ name: "authority", mountPath: authorityFolder, readOnly: true }],
        }),
  };
}

/** https://grafana.com/docs/loki/latest/configure/ */
function configuration(context: Context) {
  const { retention, store } = context.args;
  const kind = store === "bucket" ? "s3" : "filesystem";
  const index = { prefix: "index_", period: "24h" };
  return {
    // One tenant: who may ask is a matter of the cluster's network policies.
    auth_enabled: false,
    analytics: { reporting_enabled: false },
    server: { log_level: "warn" },
    // Alone, it shares its ring with nobody. Unless it is told so, it looks for Consul: pkg/loki/common/common.go in its repository.
    commonConfig: { replication_factor: 1, ring: { kvstore: { store: "inmemory" } } },
    memberlistConfig: { join_members: [] },
    schemaConfig: { configs: [{ from: "2026-01-01", store: "tsdb", object_store: kind, schema: "v13", index }] },
    storage: store === "bucket" ? bucket(context) : { type: kind },
    limits_config: { retention_period: retention },
    compactor: { working_directory: "/var/loki/compactor", retention_enabled: true, delete_request_store: kind },
  };
}

function bucket(context: Context) {
  const granted = context.needs.granted("objectStore", bucketOf(context));
  return {
    type: "s3",
    bucketNames: { chunks: granted.bucket },
    s3: {
      endpoint: granted.endpoint,
      region: granted.region,
      // Read from the environment: `-config.expand-env` is the chart's own argument.
      accessKeyId: "${AWS_ACCESS_KEY_ID}",
      secretAccessKey: "${AWS_SECRET_ACCESS_KEY}",
      s3ForcePathStyle: granted.pathStyle ?? true,
      ...(granted.ca === undefined ? {} : { http_config: { ca_file: `${authorityFolder}/ca.crt` } }),
    },
  };
}
