import {
  allArchitectures,
  below,
  keptApart,
  unique,
  type Admission,
  type Footprint,
  type HookPod,
  type HostAccess,
  type Privileges,
  type Use,
  type Workload,
} from "@isthmus/core";
import { levelInMesh, withProxy } from "../own/mesh.ts";
import { usesOf } from "../own/workloads.ts";
import { controllerOf, isJob, labelsOf, mostReplicas, portsAtAddress, type App, type Process } from "./app.ts";
import { backupAccess, backupOf, guardOf } from "./backup.ts";
import { controllerManifest } from "./controller.ts";
import { resourcesOf } from "./pod.ts";
import { storageOf } from "./volumes.ts";

export const footprintOf = (app: App): Footprint => ({
  workloads: app.processes.filter((process) => !isJob(process)).map((process) => workloadOf(app, process)),
  hooks: [
    ...app.processes.filter(isJob).map((process): HookPod => ({
      name: controllerManifest(app, process).metadata.name,
      controller: "Job",
      requests: resourcesOf(process).requests,
    })),
    ...(backupOf(app)?.hooks ?? []),
  ],
  ...levelInMesh(app.own),
});

/** The strictest Pod Security level that admits them all. */
export function levelOf(processes: readonly Process[]): Footprint["podSecurity"] {
  if (processes.some(({ host }) => host !== undefined)) return "privileged";
  return processes.some(({ user }) => user === "root") ? "baseline" : "restricted";
}

function workloadOf(app: App, process: Process): Workload {
  const { name, replicas = 1, nodes = [], tolerations = [], sizedAt } = process;
  const storage = storageOf(app, process);
  const [stores, ...storesAlso] = storage.map(({ store }) => store);
  const amounts = resourcesOf(process);
  const byNode = process.apart === true || process.host?.network === true;
  return {
    name,
    controller: controllerOf(app, process),
    members: typeof replicas === "number" ? { perSite: { [app.site.name]: replicas } } : { perNode: true },
    selector: labelsOf(app, process),
    ...(process.usesClaims ? withProxy(app.own, controllerManifest(app, process), amounts) : amounts),
    sizedBy: sizedAt && [below(app.from, ...sizedAt, "memory")],
    architectures: process.architectures ?? allArchitectures,
    uses: [
      ...(process.usesClaims ? usesOf(app.own).map(pulledOnce) : []),
      ...unique(storage.map(({ of }) => of)).map((capability): Use => ({ capability, to: ["start", "read", "write"] })),
      ...(name === "main" ? entrancesOf(app) : []),
    ],
    reads: { kind: "any" },
    writes: { kind: "any" },
    restarts: { by: "itself", within: "2m" },
    runsOn: {
      required: [...nodes, ...storage.flatMap(({ node }) => node ?? [])],
      preferred: [],
      tolerations,
      spread: replicas !== "perNode" && mostReplicas(process) > 1 ? keptApart({ byNode }).spread : [],
    },
    stores,
    storesAlso,
    reaches: [],
    admits: callersOf(app, process),
  };
}

/** A pod that runs no longer needs its registry. */
const pulledOnce = (use: Use): Use => (use.capability === "registry" ? { ...use, to: ["start"] } : use);

/** An app with an address still serves there while the ingress is down. */
function entrancesOf({ args: { route, address } }: App): Use[] {
  const atAddress: Use[] = address === undefined ? [] : [{ capability: "loadBalancer", to: ["read"] }];
  if (route === undefined) return atAddress;
  const capability = `ingress/${route.exposure}` as const;
  return address === undefined
    ? [{ capability, to: ["read"] }]
    : [...atAddress, { capability, to: [], without: `${route.host} does not answer` }];
}

function callersOf(app: App, process: Process): Admission[] {
  const { route } = app.args;
  const atAddress = portsAtAddress(app, process).map(([, port]): Admission => ({ ...port, from: ["anybody"] }));
  const http = process.ports?.["http"];
  if (process.name !== "main" || route === undefined || http === undefined) return atAddress;
  return [...atAddress, { port: http.port, from: [`ingress/${route.exposure}`] }];
}

export function privilegesOf(app: App): Privileges {
  const guarded = app.processes
    .filter((process) => guardOf(app, process).initContainers.length > 0)
    .map((process) => (isJob(process) ? controllerManifest(app, process).metadata.name : process.name));
  return { hostAccess: [...hostAccessOf(app), ...backupAccess(app, guarded)] };
}

const hostAccessOf = ({ processes }: App) =>
  processes.flatMap(({ name, host, ports = {} }) => {
    if (host === undefined) return [];
    const hostPorts = Object.values(ports).map(({ port }): HostAccess => `hostPort ${port}`);
    const has: HostAccess[] = [
      ...(host.network ? (["hostNetwork", ...unique(hostPorts)] as const) : []),
      ...(host.privileged ? (["privileged"] as const) : []),
      ...(host.folders ?? []).map((folder): HostAccess => `hostPath ${folder}`),
    ];
    return { pods: name, has, why: host.why };
  });
