import { below, keptApart, keyText, together, without, type PodPlaces, type Workload } from "@isthmus/core";
import { loginUses } from "./login.ts";
import type { Context } from "./schema.ts";

/** It runs beside the registry, and deletes for it what garbage collection finds. */
export const controller = { requests: { memory: "32Mi", cpu: "5m" }, limits: { memory: "256Mi" } } as const;

export const minutesBetweenCopies = 5;

export const labelsOf = ({ instance }: Pick<Context, "instance">, component: string) => ({
  app: "harbor",
  release: instance,
  component,
});

/** What is served without a workload: pictures for people, work that waits, measurements. */
const nothing = { reads: { kind: "nothing" }, writes: { kind: "nothing" } } as const;

function copyOf({ args: { follows }, site, from }: Context): Pick<Workload, "follows"> {
  if (follows === undefined) return {};
  const at = below(from, "follows");
  return {
    follows: {
      site: follows.site,
      workload: "core",
      newest: `${minutesBetweenCopies}m`,
      leads: follows.promoted,
      promotion: `set ${keyText(below(at, "promoted"))} to \`true\` at ${site.name}: docs/guide/registry.md#a-replica-at-another-site`,
      inReturn: `let the Harbor of ${follows.site} follow this one: its \`follows\` has to name ${site.name}`,
      from: at,
    },
  };
}

export function workloads(context: Context): Workload[] {
  const { args, site, from } = context;
  const server = (name: string, members: number) =>
    ({
      name,
      controller: "Deployment",
      members: { perSite: { [site.name]: members } },
      selector: labelsOf(context, name),
      ...(members === args.members ? { sizedBy: [below(from, "members")] } : {}),
      // Images for others come with a later version: https://github.com/goharbor/harbor/pull/22311
      architectures: ["amd64"],
      uses: [{ capability: "certificates", to: ["start"] }],
      reads: { kind: "any" },
      writes: { kind: "any" },
      restarts: { by: "itself", within: "3m" },
      runsOn: keptApart({ byNode: false }),
      reaches: [],
    }) as const satisfies Partial<Workload>;
  const core = server("core", args.members);
  return [
    {
      ...core,
      ...copyOf(context),
      requests: { memory: "160Mi", cpu: "50m" },
      limits: { memory: "768Mi" },
      uses: [
        ...core.uses,
        { capability: "postgres", to: ["start", "read", "write"] },
        { capability: "cache", to: ["start", "read", "write"] },
        ...loginUses(args),
      ],
      ...(args.caches.length === 0 ? {} : { undoneOffline: ["its caches get nothing new"] }),
      // It makes its tables, or changes them after an upgrade, before it answers.
      restarts: { by: "itself", within: "5m" },
    },
    {
      ...server("registry", args.members),
      requests: together({ memory: "96Mi", cpu: "50m" }, controller.requests),
      limits: { memory: "768Mi" },
      uses: [...core.uses, { capability: "objectStore", to: ["read", "write"] }],
    },
    // Whoever comes from outside comes to it first.
    {
      ...server("nginx", args.members),
      requests: { memory: "32Mi", cpu: "10m" },
      limits: { memory: "128Mi" },
      admits: [{ port: 8443, from: [`ingress/${args.exposure}`] }],
    },
    ...(args.replication === undefined ? [] : [{ ...server("gate", 1), ...nothing, ...gate }]),
    {
      ...server("portal", args.members),
      ...nothing,
      requests: { memory: "16Mi", cpu: "5m" },
      limits: { memory: "64Mi" },
    },
    // Retention, garbage collection and copies to other registries wait for it.
    {
      ...server("jobservice", args.members),
      ...nothing,
      requests: { memory: "64Mi", cpu: "20m" },
      limits: { memory: "512Mi" },
      uses: [...core.uses, { capability: "postgres", to: ["start"] }, { capability: "cache", to: ["start"] }],
      admits: [{ port: 8001, from: ["metrics"] }],
      // It ends where core does not answer yet.
      restarts: { by: "itself", within: "10m" },
    },
    {
      ...server("exporter", 1),
      ...nothing,
      requests: { memory: "32Mi", cpu: "10m" },
      limits: { memory: "128Mi" },
      uses: [...core.uses, { capability: "postgres", to: ["start"] }],
      admits: [{ port: 8001, from: ["metrics"] }],
    },
    ...(args.trivy
      ? [{ ...server("trivy", 1), ...nothing, requests: trivy.requests, limits: trivy.limits, uses: core.uses }]
      : []),
  ];
}

/** Other sites come by the nodes' own ports; it asks everybody for a password. */
const gate = {
  requests: { memory: "16Mi", cpu: "10m" },
  limits: { memory: "64Mi" },
  admits: [{ port: 8443, from: ["anybody"] }],
} as const;

const trivy = { requests: { memory: "512Mi", cpu: "50m" }, limits: { memory: "2Gi" } } as const;

/** Where aspects stand in the chart's values. */
export const places: Readonly<Record<string, PodPlaces>> = {
  ...Object.fromEntries(["core", "nginx", "portal", "jobservice", "exporter"].map((name) => [name, placesIn(name)])),
  registry: {
    ...placesIn("registry"),
    requests: { at: "registry.registry.resources.requests", as: without(controller.requests) },
    limits: { at: "registry.registry.resources.limits", as: without(controller.limits) },
  },
};

function placesIn(name: string): PodPlaces {
  return {
    replicas: `${name}.replicas`,
    requests: `${name}.resources.requests`,
    limits: `${name}.resources.limits`,
    affinity: `${name}.affinity`,
    tolerations: `${name}.tolerations`,
    priority: `${name}.priorityClassName`,
  };
}
