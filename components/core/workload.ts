import type { Bytes, Cpu, Duration } from "./quantity.ts";
import type { Backup } from "./backup.ts";
import type { CapabilityName } from "./capabilities/index.ts";
import { allArchitectures, type Architecture, type Node, type Taint } from "./node.ts";
import type { Priority } from "./priority.ts";
import type { SourcePath } from "./source-path.ts";
import type { SiteTopology } from "./topology.ts";

/** How many members a workload has: so many per site, or one on each node that it may run on. */
export type Members = { readonly perSite: Readonly<Record<string, number>> } | { readonly perNode: true };

/** How many of its members a workload needs for reading, or for writing. */
export type Condition =
  /** One member is enough. */
  | { readonly kind: "any" }
  /** More than half of its voters, and one that leads them. `election`: how long they may be without, where it is not Raft's own time. */
  | { readonly kind: "majority"; readonly election?: Duration | undefined }
  /**
   * So many members, such as n of m drives. `timeout`: how long requests may hang when a node stops answering, until the other members
   * serve without it. Default: they do not hang.
   */
  | { readonly kind: "atLeast"; readonly members: number; readonly timeout?: Duration | undefined }
  | { readonly kind: "all" }
  /** One member leads; another takes over by itself within `failover`, or a person promotes it. */
  | { readonly kind: "primary"; readonly failover: Duration | "person" }
  /** It is not written, or it is not read: no condition to lose. */
  | { readonly kind: "nothing" };

/** How a member that stopped (its node restarted, the power was off) comes back. */
export type Restart =
  { readonly by: "itself"; readonly within: Duration } | { readonly by: "person"; readonly steps: readonly string[] };

/** A capability that a workload uses, and for what. */
export interface Use {
  readonly capability: CapabilityName;
  readonly to: readonly ("start" | "read" | "write")[];
  /** What is left undone while it is away, though all else goes on, as a clause: `nobody new logs in`. Default: nothing. */
  readonly without?: string | undefined;
}

export interface LabelRequirement {
  readonly key: string;
  readonly values: readonly string[];
  /** Where a person asks for it. Absent: the service does. */
  readonly from?: SourcePath | undefined;
  /** The pods' own manifest says it already: placement does not write it. */
  readonly isWritten?: true | undefined;
}

/** Members are spread over nodes, physical hosts or sites: `required`, or as far as possible. */
export interface Spread {
  readonly over: "node" | "host" | "site";
  readonly required: boolean;
  /** The pods' own manifest says it already: placement does not write it. */
  readonly isWritten?: true | undefined;
}

export interface RunsOn {
  /** Labels that a node must have. */
  readonly required: readonly LabelRequirement[];
  /** Labels that a node should have. */
  readonly preferred: readonly LabelRequirement[];
  readonly tolerations: readonly Taint[];
  readonly spread: readonly Spread[];
}

/** What each member stores. */
export interface Store {
  readonly what: string;
  /** Of each volume. */
  readonly size: Bytes;
  /** Volumes of this kind that each member has. Default: 1. */
  readonly volumes?: number | undefined;
  /** Keys of the stack files that size and number come from, also where they have their default. Default: none, both are fixed. */
  readonly sizedBy?: readonly SourcePath[] | undefined;
  /** The StorageClass; absent: a disk of the node itself. */
  readonly storageClass?: string | undefined;
  /** How far its volume can move when its node is lost. */
  readonly moves: "nowhere" | "site";
  /** Several nodes mount it at once. Default: one does. */
  readonly isShared?: true | undefined;
  /** Whether the storage frees a pod from a dead node by itself; otherwise a person deletes the pod. */
  readonly freedFromDeadNode: boolean;
  readonly backup: Backup;
}

/** Another workload that this one connects to. */
export interface Reach {
  /** `instance/workload`, or `site/instance/workload` at another site. */
  readonly to: string;
  readonly port: number;
  readonly protocol: "TCP" | "UDP";
  readonly tls: boolean;
  /** Each member by an address of its own, or one shared address. */
  readonly address: "perMember" | "shared";
}

/**
 * Who connects to a workload from outside of its own namespace. `apiServer`: webhooks and aggregated APIs are called by it, from any
 * server. `nodes`: programs of the nodes themselves, such as what mounts a volume. `anybody`: clients outside of the cluster, and pods.
 * A capability: who stands on its other side, such as the ingress that leads here, or whoever claimed a database here.
 */
export type Caller = "apiServer" | "nodes" | "anybody" | CapabilityName;

/** Who may connect to pods. Those of their own namespace may connect to all of them in any case. */
export interface Admission {
  /** Of the pods, not of a Service before them: a number, or the name that a container gives it. Absent: all of them. */
  readonly port?: number | string | undefined;
  /** Of the port. Default: TCP. */
  readonly protocol?: "TCP" | "UDP" | undefined;
  readonly from: readonly Caller[];
  /** Where `from` names capabilities: only their pods with these labels. Default: every pod of their namespaces. */
  readonly labelled?: Readonly<Record<string, string>> | undefined;
}

/** A workload at another site, of which this one is a copy: what is written there arrives here later. */
export interface Follows {
  readonly site: string;
  /** By its name in its service. */
  readonly workload: string;
  /** How much of what was written last may not have arrived. */
  readonly newest: Duration;
  /** What a person does to go on with the copy, where the other one is lost for good. */
  readonly promotion: string;
  /** That was done: this one is written, and the other one has to follow it. */
  readonly leads: boolean;
  /** What makes the other one follow it. */
  readonly inReturn: string;
  readonly from: SourcePath;
}

/** Pods of one kind: what they need, where they may run, what they store, and what they survive. All of it plain data. */
export interface Workload {
  /** Unique in its service. */
  readonly name: string;
  readonly controller: "Deployment" | "StatefulSet" | "DaemonSet" | "operator" | "host";
  readonly members: Members;
  /** The pods' labels, for affinity between them. */
  readonly selector: Readonly<Record<string, string>>;
  /** Of each member, all its containers together. */
  readonly requests: { readonly memory: Bytes; readonly cpu: Cpu };
  /** Of one on every node that asks for a share of its node's cores: `requests.cpu` is then what it asks of the largest. */
  readonly percentOfCores?: number | undefined;
  readonly limits: { readonly memory: Bytes };
  /** Keys of the stack files that members and requests come from, also where they have their default. Default: none, both are fixed. */
  readonly sizedBy?: readonly SourcePath[] | undefined;
  /** CPU architectures that its images exist for. */
  readonly architectures: readonly Architecture[];
  readonly uses: readonly Use[];
  readonly reads: Condition;
  readonly writes: Condition;
  readonly restarts: Restart;
  readonly runsOn: RunsOn;
  /** The plan fills it in, from the service and the stack file. Default: normal. */
  readonly priority?: Priority | undefined;
  readonly stores?: Store | undefined;
  /** Further volumes of another kind that each member has, such as one for a log. Default: none. */
  readonly storesAlso?: readonly Store[] | undefined;
  readonly reaches: readonly Reach[];
  /** Default: it is no copy. */
  readonly follows?: Follows | undefined;
  /** What it leaves undone while its site has no internet, as clauses: `alerts are not sent`. Default: nothing. */
  readonly undoneOffline?: readonly string[] | undefined;
  /** Who else may connect to its pods. Default: nobody outside of its namespace. */
  readonly admits?: readonly Admission[] | undefined;
  /**
   * The program whose failures were tried for it, by its name in `facts/failures`. `but`: what was not there then, or is different of
   * this one, with its source. Default: none were.
   */
  readonly tried?: { readonly as: string; readonly but?: string } | undefined;
  /** Programs that it calls on the host of each of its members, such as `iscsiadm`. Default: none. */
  readonly hostPrograms?: readonly string[] | undefined;
}

/** All kinds of volumes that each member has. */
export function storesOf({ stores, storesAlso = [] }: Pick<Workload, "stores" | "storesAlso">): readonly Store[] {
  return stores === undefined ? storesAlso : [stores, ...storesAlso];
}

/** Whether a member stays where its node is: one volume that moves nowhere holds it there. */
export const staysWithNode = (workload: Pick<Workload, "stores" | "storesAlso">): boolean =>
  storesOf(workload).some(({ moves }) => moves === "nowhere");

/** Whether a pod gets away from a dead node without a person. */
export function isFreedFromDeadNode(workload: Pick<Workload, "stores" | "storesAlso" | "controller">): boolean {
  const stores = storesOf(workload);
  return stores.length === 0
    ? workload.controller !== "StatefulSet"
    : stores.every(({ freedFromDeadNode }) => freedFromDeadNode);
}

/** The number of members at `site`, or `undefined` where there is one per node. */
export function membersAt(workload: Workload, site: string): number | undefined {
  return "perSite" in workload.members ? (workload.members.perSite[site] ?? 0) : undefined;
}

/** All members of a workload, or `undefined` where there is one per node. */
export function totalMembers(workload: Workload): number | undefined {
  if (!("perSite" in workload.members)) return undefined;
  return Object.values(workload.members.perSite).reduce((sum, count) => sum + count, 0);
}

/** Whether a node's labels satisfy a requirement. */
export function satisfies(labels: Readonly<Record<string, string>>, requirement: LabelRequirement): boolean {
  const value = labels[requirement.key];
  return value !== undefined && requirement.values.includes(value);
}

/** Whether a workload that tolerates `tolerations` may stay on a node with `taint`. */
export function tolerates(tolerations: readonly Taint[], taint: Taint): boolean {
  if (taint.effect === "PreferNoSchedule") return true;
  return tolerations.some(
    (toleration) =>
      toleration.key === taint.key &&
      toleration.effect === taint.effect &&
      (toleration.value === undefined || toleration.value === taint.value),
  );
}

/** Whether a member may run on a node, by labels, taints and CPU architecture; free resources are not considered. */
export function mayRunOn(
  workload: Workload,
  node: { labels: Readonly<Record<string, string>>; taints: readonly Taint[]; architecture: Architecture },
): boolean {
  return (
    workload.architectures.includes(node.architecture) &&
    workload.runsOn.required.every((requirement) => satisfies(node.labels, requirement)) &&
    node.taints.every((taint) => tolerates(workload.runsOn.tolerations, taint))
  );
}

/**
 * Nodes that a workload would run on, had its images their architecture, where that leaves it without some of its members: it has one on
 * each node, or no other node is left to it.
 */
export function nodesWithoutImage(workload: Workload, nodes: readonly Node[]): readonly Node[] {
  const open = nodes.filter((node) => mayRunOn({ ...workload, architectures: allArchitectures }, node));
  const without = open.filter(({ architecture }) => !workload.architectures.includes(architecture));
  return "perNode" in workload.members || without.length === open.length ? without : [];
}

/** The nodes of a site that accept pods with `tolerations`. */
export function nodesOpenTo(
  { nodes }: Pick<SiteTopology, "nodes">,
  tolerations: readonly Taint[] = [],
): readonly Node[] {
  return nodes.filter(({ taints }) => taints.every((taint) => tolerates(tolerations, taint)));
}

/** Members are spread: over nodes, required if `byNode` says so, and over physical hosts if possible. */
export function keptApart({ byNode }: { readonly byNode: boolean }): RunsOn {
  const spread = [
    { over: "node", required: byNode },
    { over: "host", required: false },
  ] as const;
  return { required: [], preferred: [], tolerations: [], spread };
}

/** The taints that keep pods off nodes, each once: what runs on every node tolerates them. */
export function taintsOf(nodes: readonly Node[]): Taint[] {
  const taints = nodes.flatMap((node) => node.taints).filter((taint) => taint.effect !== "PreferNoSchedule");
  const byText = new Map(taints.map((taint) => [`${taint.key}=${taint.value ?? ""}:${taint.effect}`, taint]));
  return [...byText.values()];
}
