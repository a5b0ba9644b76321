import type { Manifest, ObjectPlan } from "@isthmus/core";
import { grantSecrets } from "../own/definition.ts";
import { inMesh } from "../own/mesh.ts";
import {
  controllerOf,
  isJob,
  labelsOf,
  mostReplicas,
  nameOf,
  portsAtAddress,
  type App,
  type Port,
  type Process,
} from "./app.ts";
import { backupOf } from "./backup.ts";
import { controllerManifest, placesOf } from "./controller.ts";
import { settingsSecret } from "./settings.ts";
import { volumeClaim } from "./volumes.ts";

const ids = (objects: readonly ObjectPlan[]): string[] => objects.map(({ id }) => `object/${id}`);

/** In the order of a deployment: what pods read, then Jobs, then the pods that stay, then what points at them. */
export function objectsOf(app: App): ObjectPlan[] {
  const { from, processes, args } = app;
  const read = [...grantSecrets(app.own), ...processes.flatMap((one) => settingsSecret(app, one)), ...claimsOf(app)];
  const backup = backupOf(app);
  const after = [...ids(read), ...(backup?.waits.after ?? [])];
  const jobs = (args.stopped ? [] : processes.filter(isJob)).map((process) => ({
    id: `job-${process.name}`,
    from,
    after,
    doesNotWait: backup?.waits.doesNotWait,
    manifest: controllerManifest(app, process),
  }));
  const staying = processes.filter((process) => !isJob(process));
  return [
    ...read,
    ...(backup?.objects ?? []),
    ...jobs,
    ...staying.flatMap((process) => ofProcess(app, process, [...after, ...ids(jobs)])),
  ];
}

/** Their ids are those that `own` gives them, so a volume survives the move from manifests to an app. */
const claimsOf = (app: App): ObjectPlan[] =>
  Object.entries(app.volumes)
    .filter(([, { perReplica }]) => perReplica !== true)
    .map(([name, volume]) => ({
      id: `persistentvolumeclaim-${name}`,
      from: app.from,
      doesNotWait: "a volume may be bound only once a pod mounts it",
      manifest: volumeClaim(app, name, volume),
    }));

function ofProcess(app: App, process: Process, after: readonly string[]): ObjectPlan[] {
  const planned = (manifest: Manifest): ObjectPlan => ({
    id: `${manifest.kind.toLowerCase()}-${manifest.metadata.name}`,
    from: app.from,
    doesNotWait: app.args.stopped ? "it is stopped" : backupOf(app)?.waits.doesNotWait,
    manifest,
  });
  const manifest = controllerManifest(app, process);
  const controller = {
    ...planned(process.usesClaims ? inMesh(app.own, manifest) : manifest),
    after,
    pods: { [process.name]: placesOf(app, process) },
    namesIn: process.namesIn,
  };
  const around = [...servicesOf(app, process), ...budgetOf(app, process), ...autoscalerOf(app, process)];
  return [controller, ...around.map((one) => ({ ...planned(one), after: ids([controller]) }))];
}

const metadataOf = (app: App, process: Process) => ({ name: nameOf(app, process), namespace: app.namespace });

function servicesOf(app: App, process: Process): Manifest[] {
  const service = (ports: readonly (readonly [string, Port])[]) => ({
    apiVersion: "v1",
    kind: "Service",
    metadata: metadataOf(app, process),
    spec: {
      selector: labelsOf(app, process),
      ports: ports.map(([name, { port, protocol = "TCP" }]) => ({ name, port, protocol, targetPort: port })),
    },
  });
  const inside = service(Object.entries(process.ports ?? {}));
  const outside = service(portsAtAddress(app, process));
  if (outside.spec.ports.length === 0) return inside.spec.ports.length === 0 ? [] : [inside];
  const { annotations } = app.needs.granted("loadBalancer", app.instance);
  // Without an address of its own it answers at those of all nodes, also where it has no pod.
  const isLocal = app.seesClients && app.args.address?.address !== undefined;
  const metadata = { ...outside.metadata, name: `${app.instance}-address`, annotations };
  const spec = { ...outside.spec, type: "LoadBalancer", externalTrafficPolicy: isLocal ? "Local" : "Cluster" };
  return [inside, { ...outside, metadata, spec }];
}

function budgetOf(app: App, process: Process): Manifest[] {
  if (process.replicas === "perNode" || mostReplicas(process) < 2) return [];
  const selector = { matchLabels: labelsOf(app, process) };
  const spec = { selector, maxUnavailable: 1, unhealthyPodEvictionPolicy: "AlwaysAllow" };
  return [{ apiVersion: "policy/v1", kind: "PodDisruptionBudget", metadata: metadataOf(app, process), spec }];
}

function autoscalerOf(app: App, process: Process): Manifest[] {
  const { autoscaling, replicas = 1 } = process;
  if (autoscaling === undefined || app.args.stopped) return [];
  const target = { type: "Utilization", averageUtilization: autoscaling.cpu };
  const spec = {
    scaleTargetRef: { apiVersion: "apps/v1", kind: controllerOf(app, process), name: nameOf(app, process) },
    minReplicas: replicas,
    maxReplicas: autoscaling.max,
    metrics: [{ type: "Resource", resource: { name: "cpu", target } }],
  };
  return [{ apiVersion: "autoscaling/v2", kind: "HorizontalPodAutoscaler", metadata: metadataOf(app, process), spec }];
}
