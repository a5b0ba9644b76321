import type { Architecture, Bytes, Cpu, LabelRequirement, Reference, ServiceContext, Taint } from "@isthmus/core";
import type { OwnContext } from "../own/schema.ts";
import type { CommonArgs } from "./shapes.ts";

/** Plain text, a secret, or an entry of what a claim was granted. */
export type Variable = string | Reference | { readonly claim: string; readonly key: string };

export interface Port {
  readonly port: number;
  /** Default: TCP. */
  readonly protocol?: "TCP" | "UDP" | undefined;
}

export interface Volume {
  readonly size: Bytes;
  /** A folder of a `local-disk`. Default: the volume comes from the site's storage. */
  readonly folder?: string | undefined;
  /** Pods on several nodes mount it at once. */
  readonly shared?: boolean | undefined;
  /** Each replica has its own, which makes the process a StatefulSet. */
  readonly perReplica?: boolean | undefined;
  /** It holds an embedded database, which must not be on NFS. */
  readonly hasDatabase?: true;
  /** Why it needs no backup. Default: it does need one. */
  readonly disposable?: string;
  /** The keys below the instance at which the stack file describes it. */
  readonly at: readonly string[];
}

/** A device file of the nodes that have these labels. */
interface Device {
  readonly path: string;
  readonly nodes: Readonly<Record<string, string>>;
  readonly mountPath?: string | undefined;
  readonly group?: number | undefined;
}

/** One kind of pod of an app, with one container. */
export interface Process {
  /** The objects of `main` are named like the instance, the others `INSTANCE-NAME`. The route and the address lead to `main`. */
  readonly name: string;
  readonly image: string;
  /** Default: amd64 and arm64. */
  readonly architectures?: readonly Architecture[];
  /** `perNode`: a DaemonSet. `beforeRollout`: a Job that must succeed before the other processes are updated. Default: 1. */
  readonly replicas?: number | "perNode" | "beforeRollout";
  readonly autoscaling?: { readonly max: number; readonly cpu: number } | undefined;
  /** Two must never run at once, not even during an update. A volume or a device implies it. */
  readonly singleton?: true;
  /** Replicas must be on different nodes. Default: they are where possible. */
  readonly apart?: true;
  readonly command?: readonly string[] | undefined;
  readonly args?: readonly string[] | undefined;
  /** A command that runs first, with the same image, environment and volumes. */
  readonly prepare?: readonly string[];
  /** `root` keeps the container runtime's default capabilities; any other user has none. */
  readonly user: number | "root";
  /** It may write to the file system of its image, as root always may. */
  readonly writable?: boolean;
  /** Requests. The memory limit is twice the request. */
  readonly resources: { readonly memory: Bytes; readonly cpu: Cpu };
  /** The keys below the instance that set its resources. Default: they are fixed. */
  readonly sizedAt?: readonly string[];
  /** By name. The route leads to `http`. */
  readonly ports?: Readonly<Record<string, Port>>;
  /** A path that answers at the port `http`, or a command. Default: its first TCP port accepts connections. */
  readonly health?: string | readonly string[] | undefined;
  /** The Host header of that request. Default: the pod's address. */
  readonly healthHost?: string | undefined;
  /** How long it may take to stop. Default: 30. */
  readonly stopSeconds?: number;
  readonly environment?: Readonly<Record<string, Variable>>;
  /** The variable in which it is given the fleet's DNS names. */
  readonly namesIn?: string;
  /** Where it mounts volumes of the app, by their names. */
  readonly mounts?: Readonly<Record<string, string>>;
  /** Folders beside /tmp that start empty and go with the pod. */
  readonly scratch?: readonly string[];
  /** Read-only files, by path. */
  readonly files?: Readonly<Record<string, string | Reference>>;
  /** It works with the app's claims, and finds their entries in /bindings. */
  readonly usesClaims?: true;
  readonly device?: Device | undefined;
  readonly nodes?: readonly LabelRequirement[];
  readonly tolerations?: readonly Taint[];
  /** Its access to its node, with the reason. */
  readonly host?: HostUse | undefined;
}

interface HostUse {
  /** A node's firewall lets people reach its ports only if the app has the trait `openOnHosts`. */
  readonly network?: true;
  readonly privileged?: true;
  readonly folders?: readonly string[];
  readonly why: string;
}

/** One instance of an app, from which its footprint and its objects are derived. */
export interface App extends ServiceContext<CommonArgs> {
  readonly processes: readonly Process[];
  readonly volumes: Readonly<Record<string, Volume>>;
  /** Clients keep their source addresses at its address. */
  readonly seesClients: boolean;
  /** The same instance as `own` sees it: claims, grants, volumes and the mesh work alike for both. */
  readonly own: OwnContext;
}

type Named = Pick<Process, "name">;

export const nameOf = ({ instance }: Pick<App, "instance">, { name }: Named): string =>
  name === "main" ? instance : `${instance}-${name}`;

export const labelsOf = ({ instance }: App, { name }: Named) => ({
  "app.kubernetes.io/instance": instance,
  "app.kubernetes.io/component": name,
});

export const volumesOf = ({ volumes }: App, { mounts = {} }: Process): readonly (readonly [string, Volume])[] =>
  Object.entries(volumes).filter(([name]) => Object.hasOwn(mounts, name));

export const isJob = ({ replicas }: Process): boolean => replicas === "beforeRollout";

export function controllerOf(app: App, process: Process): "Deployment" | "StatefulSet" | "DaemonSet" {
  if (process.replicas === "perNode") return "DaemonSet";
  return volumesOf(app, process).some(([, { perReplica }]) => perReplica) ? "StatefulSet" : "Deployment";
}

/** The most pods that it has, outside of an update. */
export const mostReplicas = ({ replicas = 1, autoscaling }: Process): number =>
  replicas === "perNode" ? Infinity : (autoscaling?.max ?? (replicas === "beforeRollout" ? 1 : replicas));

/** Volumes that only one pod may have. */
export const exclusiveVolumes = (app: App, process: Process) =>
  volumesOf(app, process).filter(([, { shared, perReplica }]) => shared !== true && perReplica !== true);

/** The ports at the app's address. With a route, the web interface is left to it, unless there is no other port. */
export function portsAtAddress({ args }: App, { name, ports = {} }: Process): readonly (readonly [string, Port])[] {
  if (name !== "main" || args.address === undefined) return [];
  const all = Object.entries(ports);
  return args.route === undefined || all.length === 1 ? all : all.filter(([port]) => port !== "http");
}
