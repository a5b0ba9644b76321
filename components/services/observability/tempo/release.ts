import { confined, type ReleasePlan } from "@isthmus/core";
import { charts } from "../pins.ts";
import { ports, type Context } from "./schema.ts";

export const release = ({ instance, namespace, args }: Context): ReleasePlan => ({
  name: instance,
  namespace,
  chart: charts.tempo,
  timeout: "10m",
  values: {
    fullnameOverride: instance,
    tempo: {
      // Go's durations have no days.
      retention: `${Number.parseInt(args.retention) * 24}h`,
      // The chart's 1 GiB would put off garbage collection until beyond the limit.
      memBallastSizeMbs: 0,
      reportingEnabled: false,
      securityContext: { ...confined, seccompProfile: { type: "RuntimeDefault" } },
    },
    serviceAccount: { automountServiceAccountToken: false },
    persistence: { enabled: true },
    podAnnotations: { "prometheus.io/scrape": "true", "prometheus.io/port": String(ports.query) },
  },
  pods: {
    server: {
      replicas: "replicas",
      requests: "tempo.resources.requests",
      limits: "tempo.resources.limits",
      affinity: "affinity",
      tolerations: "tolerations",
      priority: "priorityClassName",
      storageSize: "persistence.size",
      storageClass: "persistence.storageClassName",
    },
  },
});
