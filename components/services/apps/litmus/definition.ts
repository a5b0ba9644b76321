import { defineService, singlePod, wholeNamespace, type ReleasePlan, type Workload } from "@isthmus/core";
import { charts } from "../pins.ts";
import { privileges } from "./accounts.ts";
import { check } from "./checks.ts";
import { experimentObjects } from "./experiments.ts";
import { changesNetwork, schema, type Args, type Context } from "./schema.ts";

/** Its operator alone, without the web portal and its MongoDB: docs/decisions/0049-upgrades-and-chaos.md. */
export const litmus = defineService<Args>({
  name: "litmus",
  summary: "Litmus breaks a pod, a node or the way to another site when you ask, so that you see what survives.",
  priority: "low",
  schema,
  requires: () => [],
  provides: [],
  check,
  footprint: (context) => ({
    workloads: [operator(context)],
    // The chart has no place for a security context.
    podSecurity: Object.values(context.args.experiments).some(changesNetwork) ? "privileged" : "baseline",
  }),
  privileges,
  watched: wholeNamespace,
  charts: (context) => [release(context)],
  objects: experimentObjects,
  afterwards: ({ namespace, args }) => [
    `to start an experiment (${Object.keys(args.experiments).join(", ")}): kubectl -n ${namespace} patch chaosengine NAME --type merge -p '{"spec":{"engineState":"active"}}'`,
  ],
});

const operator = ({ instance, site }: Context): Workload => ({
  ...singlePod(site.name),
  name: "operator",
  selector: { "app.kubernetes.io/name": "litmus", "app.kubernetes.io/instance": instance },
  requests: { memory: "64Mi", cpu: "10m" },
  limits: { memory: "128Mi" },
});

const release = ({ instance, namespace }: Context): ReleasePlan => ({
  name: instance,
  namespace,
  chart: charts.litmus,
  timeout: "5m",
  values: {
    fullnameOverride: instance,
    // In its other modes it may read every Secret of the cluster.
    operatorMode: "namespaced",
    // The chart's own names lead there too, by way of a service that counts downloads.
    operator: { image: { repository: "docker.io/litmuschaos/chaos-operator", pullPolicy: "IfNotPresent" } },
    runner: { image: { repository: "docker.io/litmuschaos/chaos-runner" } },
    // It would report each installation to its makers.
    policies: { monitoring: { disabled: true } },
  },
  pods: {
    operator: {
      replicas: "replicaCount",
      requests: "resources.requests",
      limits: "resources.limits",
      affinity: "affinity",
      tolerations: "tolerations",
      priority: "priorityClassName",
    },
  },
});
