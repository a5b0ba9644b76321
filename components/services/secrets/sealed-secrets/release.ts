import type { ReleasePlan } from "@isthmus/core";
import { charts } from "../pins.ts";
import { keySecretId } from "./keys.ts";
import type { Context } from "./schema.ts";

export function sealedSecretsRelease(
  { instance, namespace, args }: Context,
  namespaces: readonly string[],
): ReleasePlan {
  return {
    name: instance,
    namespace,
    chart: charts.sealedSecrets,
    timeout: "10m",
    // Without a key it would make one of its own, which nobody else has.
    after: args.keys.map((key) => `object/${keySecretId(key)}`),
    alsoIn: namespaces.filter((one) => one !== namespace),
    values: {
      fullnameOverride: instance,
      secretName: `${instance}-key`,
      // New keys come from the program, and are taken up while it runs.
      keyrenewperiod: "0",
      watchForSecrets: true,
      additionalNamespaces: [...namespaces],
      rbac: {
        clusterRole: false,
        namespacedRoles: true,
        // It would let everybody with an account of the cluster ask for the certificate, which is an output.
        serviceProxier: { create: false },
      },
      podAnnotations: { "prometheus.io/scrape": "true", "prometheus.io/port": "8081" },
      containerSecurityContext: { allowPrivilegeEscalation: false, seccompProfile: { type: "RuntimeDefault" } },
    },
    pods: {
      controller: {
        replicas: { byChart: "the chart runs one" },
        requests: "resources.requests",
        limits: "resources.limits",
        affinity: "affinity",
        tolerations: "tolerations",
        priority: "priorityClassName",
      },
    },
  };
}
