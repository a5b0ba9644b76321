import type { ReleasePlan } from "@isthmus/core";
import { charts } from "../pins.ts";
import type { Context } from "./schema.ts";
import { secretName, serverOf } from "./server.ts";

export const port = 7979;

export function release({ instance, namespace, args, site }: Context): ReleasePlan {
  const { provider, zones, variables, settings = {}, extraArgs, keeping } = serverOf(args, site.name);
  return {
    name: instance,
    namespace,
    chart: charts.externalDns,
    timeout: "5m",
    after: ["object/server"],
    values: {
      fullnameOverride: instance,
      provider: { name: provider },
      // It reads the names that stand in its own namespace, and nothing else of the cluster.
      sources: ["crd"],
      namespaced: true,
      domainFilters: zones,
      managedRecordTypes: ["A", "AAAA", "CNAME"],
      ...keeping,
      env: [
        ...Object.keys(variables).map((name) => ({
          name,
          valueFrom: { secretKeyRef: { name: secretName(instance), key: name } },
        })),
        ...Object.entries(settings).map(([name, value]) => ({ name, value })),
      ],
      extraArgs,
      podAnnotations: { "prometheus.io/scrape": "true", "prometheus.io/port": String(port) },
    },
    pods: {
      "external-dns": {
        // The chart has one pod: two would write against each other.
        replicas: { byChart: "it is always one" },
        requests: "resources.requests",
        limits: "resources.limits",
        affinity: "affinity",
        tolerations: "tolerations",
        priority: "priorityClassName",
      },
    },
  };
}
