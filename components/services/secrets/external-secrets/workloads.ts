import { below, type PodPlaces, type Workload } from "@isthmus/core";
import type { Context } from "./schema.ts";

const alike = {
  controller: "Deployment",
  architectures: ["amd64", "arm64"],
  // Secrets that are there stay as they are without it.
  reads: { kind: "nothing" },
  restarts: { by: "itself", within: "2m" },
  runsOn: { required: [], preferred: [], tolerations: [], spread: [{ over: "host", required: false }] },
  reaches: [],
} as const satisfies Partial<Workload>;

const webhookPort = 10250;
export const metricsPort = 8080;

export function workloads({ instance, args, site, from }: Context): Workload[] {
  const common = {
    ...alike,
    members: { perSite: { [site.name]: args.replicas } },
    sizedBy: [below(from, "replicas")],
  } as const;
  const labels = (name: string) => ({ "app.kubernetes.io/name": name, "app.kubernetes.io/instance": instance });
  return [
    {
      ...common,
      name: "controller",
      selector: labels("external-secrets"),
      requests: { memory: "64Mi", cpu: "10m" },
      limits: { memory: "256Mi" },
      uses: [{ capability: "secrets", to: ["write"] }],
      writes: { kind: "primary", failover: "30s" },
      admits: [{ port: metricsPort, from: ["metrics"] }],
    },
    {
      ...common,
      name: "webhook",
      selector: labels("external-secrets-webhook"),
      requests: { memory: "48Mi", cpu: "5m" },
      limits: { memory: "128Mi" },
      uses: [{ capability: "certificates", to: ["start"] }],
      writes: { kind: "any" },
      admits: [
        { port: webhookPort, from: ["apiServer"] },
        { port: metricsPort, from: ["metrics"] },
      ],
    },
  ];
}

export const placesUnder = (path: "" | "webhook."): PodPlaces => ({
  replicas: `${path}replicaCount`,
  requests: `${path}resources.requests`,
  limits: `${path}resources.limits`,
  affinity: `${path}affinity`,
  tolerations: `${path}tolerations`,
  priority: `${path}priorityClassName`,
});
