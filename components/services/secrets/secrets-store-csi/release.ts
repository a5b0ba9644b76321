import { without, type ReleasePlan } from "@isthmus/core";
import { charts } from "../pins.ts";
import type { Context } from "./schema.ts";
import { helper } from "./workloads.ts";

export function driverRelease({ instance, namespace, args }: Context): ReleasePlan {
  const beside = [helper, helper] as const;
  return {
    name: instance,
    namespace,
    chart: charts.secretsStoreCsi,
    timeout: "10m",
    values: {
      enableSecretRotation: true,
      rotationPollInterval: args.every,
      // The kubelet hands it tokens of the pods, for the store alone: so nobody may make tokens for others.
      tokenRequests: [{ audience: "vault" }],
      linux: {
        additionalProvidersDirs: [],
        crds: { resources: helper },
        registrar: { resources: helper },
        livenessProbe: { resources: helper },
      },
    },
    pods: {
      driver: {
        requests: { at: "linux.driver.resources.requests", as: without(...beside.map(({ requests }) => requests)) },
        limits: { at: "linux.driver.resources.limits", as: without(...beside.map(({ limits }) => limits)) },
        // The chart keeps it off nodes that are no machines, which nobody has at home.
        affinity: { at: "linux.affinity", as: (affinity) => ({ nodeAffinity: null, ...(affinity as object) }) },
        tolerations: "linux.tolerations",
        priority: "linux.priorityClassName",
      },
    },
  };
}
