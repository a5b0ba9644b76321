import { below, keptApart, toMebibytes, type Admission, type PodPlaces, type Use, type Workload } from "@isthmus/core";
import { loginUses } from "./login.ts";
import type { Context } from "./schema.ts";

const nothing = { kind: "nothing" } as const;
const any = { kind: "any" } as const;

/** Of the pods, by the chart's defaults. */
export const metricsPorts = { controller: 8082, server: 8083, "repo-server": 8084, "applicationset-controller": 8080 };

/** `app.kubernetes.io/name` as the chart writes it: its own name, and that of the part. */
const labelsOf = ({ instance }: Context, part: string) => ({
  "app.kubernetes.io/name": `argocd-${part}`,
  "app.kubernetes.io/instance": instance,
});

const certificates: Use = { capability: "certificates", to: ["start"] };

export function workloads(context: Context): Workload[] {
  const { args, site, from } = context;
  const several = { members: { perSite: { [site.name]: args.replicas } }, runsOn: keptApart({ byNode: false }) };
  const part = (name: string) =>
    ({
      name,
      controller: "Deployment",
      selector: labelsOf(context, name),
      sizedBy: [below(from, "replicas")],
      architectures: ["amd64", "arm64"],
      reads: nothing,
      writes: any,
      restarts: { by: "itself", within: "3m" },
      reaches: [],
      ...several,
    }) as const satisfies Partial<Workload>;
  const measured = (port: number): Admission => ({ port, from: ["metrics"] });
  return [
    // People read what it shows; without the others nothing new is applied, and all that was stays.
    {
      ...part("server"),
      requests: { memory: "96Mi", cpu: "20m" },
      limits: { memory: "384Mi" },
      uses: [certificates, { capability: "cache", to: ["read"] }, ...loginUses(context)],
      reads: any,
      writes: nothing,
      admits: [{ port: 8080, from: [`ingress/${args.exposure}`] }, measured(metricsPorts.server)],
    },
    {
      ...part("controller"),
      controller: "StatefulSet",
      // Further ones are for further clusters: https://argo-cd.readthedocs.io/en/stable/operator-manual/high_availability/
      members: { perSite: { [site.name]: 1 } },
      runsOn: { required: [], preferred: [], tolerations: [], spread: [] },
      selector: labelsOf(context, "application-controller"),
      requests: { memory: args.memory, cpu: "100m" },
      sizedBy: [below(from, "memory")],
      limits: { memory: `${toMebibytes(args.memory) * 3}Mi` },
      uses: [certificates, { capability: "cache", to: ["write"] }],
      admits: [measured(metricsPorts.controller)],
    },
    {
      ...part("repo-server"),
      // It starts git, Helm and Kustomize, two at a time.
      requests: { memory: "128Mi", cpu: "50m" },
      limits: { memory: "1Gi" },
      uses: [certificates],
      undoneOffline: ["nothing new comes from repositories outside of the site"],
      admits: [measured(metricsPorts["repo-server"])],
    },
    {
      ...part("applicationset-controller"),
      requests: { memory: "64Mi", cpu: "10m" },
      limits: { memory: "256Mi" },
      uses: [certificates],
      admits: [measured(metricsPorts["applicationset-controller"])],
    },
  ];
}

/** Where aspects stand in the chart's values. */
export const places: Readonly<Record<string, PodPlaces>> = {
  server: placesIn("server"),
  controller: placesIn("controller"),
  "repo-server": placesIn("repoServer"),
  "applicationset-controller": placesIn("applicationSet"),
};

function placesIn(part: string): PodPlaces {
  return {
    replicas: `${part}.replicas`,
    requests: `${part}.resources.requests`,
    limits: `${part}.resources.limits`,
    affinity: `${part}.affinity`,
    tolerations: `${part}.tolerations`,
    priority: `${part}.priorityClassName`,
  };
}
