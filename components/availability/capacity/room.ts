import { formatMebibytes, formatMillicores, toMebibytes, toMillicores, type Node } from "@isthmus/core";
import { domainOf, type FleetIndex, type Group, type IndexedWorkload } from "../model/fleet-index.ts";

/**
 * What the operating system, the kubelet and containerd take on every node, before any pod: 275 MB and 3 % to 10 % of a
 * core for the k3s agent (https://docs.k3s.io/reference/resource-profiling), the rest for Debian itself. A server's own
 * part comes on top, with the footprint of the control plane.
 */
export const systemReserve = {
  memory: 512,
  cpu: 150,
  // Of k3s itself, in no footprint: CoreDNS, metrics-server and local-path's provisioner, which may meet on one node, and kube-vip.
  pods: 4,
} as const;

/**
 * Pods that a kubelet takes, `maxPods`, which k3s leaves as it is: SetDefaults_KubeletConfiguration in
 * https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/kubelet/apis/config/v1beta1/defaults.go
 */
const podsPerNode = 110;

/** Memory in MiB, CPU in thousandths of a core, and pods. */
export interface Amount {
  readonly memory: number;
  readonly cpu: number;
  readonly pods: number;
}

/** All that a node has. */
export const capacityOf = (node: Node): Amount => ({
  memory: toMebibytes(node.memory),
  cpu: toMillicores(node.cpu),
  pods: node.maxPods ?? podsPerNode,
});

/** What a node has for pods. */
export function allocatableOf(node: Node): Amount {
  return minus(capacityOf(node), systemReserve);
}

export function requestsOf(workload: IndexedWorkload): Amount {
  const { controller, requests } = workload.workload;
  return { memory: toMebibytes(requests.memory), cpu: toMillicores(requests.cpu), pods: controller === "host" ? 0 : 1 };
}

/** What a member asks of one node. */
export function requestsOn(node: Node, workload: IndexedWorkload): Amount {
  const { percentOfCores } = workload.workload;
  const requests = requestsOf(workload);
  if (percentOfCores === undefined) return requests;
  return { ...requests, cpu: Math.ceil((toMillicores(node.cpu) * percentOfCores) / 100) };
}

/** Members that stand on given nodes and nowhere else: one per node, or a process of the host. */
export const isFixed = (workload: IndexedWorkload): boolean =>
  workload.perNode || workload.workload.controller === "host";

/** A workload's members at one site, so many of them. */
export interface Load {
  readonly workload: IndexedWorkload;
  readonly group: Group;
  readonly members: number;
}

/** All workloads at a site. */
export function loadsAt(index: FleetIndex, site: string): Load[] {
  return index.services.flatMap(({ workloads }) =>
    workloads.flatMap((workload) =>
      workload.groups
        .filter((group) => group.site === site && group.placed > 0)
        .map((group) => ({ workload, group, members: group.placed })),
    ),
  );
}

/** What is left on each node when the members that stand there in any case are counted. */
export function freeRoom(nodes: readonly Node[], loads: readonly Load[]): Map<Node, Amount> {
  const free = new Map(nodes.map((node) => [node, allocatableOf(node)]));
  for (const { workload, group } of loads.filter((load) => isFixed(load.workload))) {
    for (const node of group.eligible) take(free, node, requestsOn(node, workload));
  }
  return free;
}

function take(free: Map<Node, Amount>, node: Node, request: Amount): void {
  const left = free.get(node);
  if (left !== undefined) free.set(node, minus(left, request));
}

const minus = (a: Amount, b: Amount): Amount => ({
  memory: a.memory - b.memory,
  cpu: a.cpu - b.cpu,
  pods: a.pods - b.pods,
});

/** Whether more is asked of a node than it has. */
export const isOverfull = ({ memory, cpu, pods }: Amount): boolean => memory < 0 || cpu < 0 || pods < 0;

/** What became of one load: how many members found a node, and, where some did not, what was missing for one more. */
export interface Fit {
  readonly members: number;
  /** On the node that lacked the least memory; positive where there is too little. Absent: all fitted, or no node was left. */
  readonly missing?: Amount;
}

/**
 * Puts members on the first node that may have them and has room, in the order of `loads`. What fits so fits in truth;
 * what does not might with a cleverer arrangement.
 */
export function firstFit(free: Map<Node, Amount>, loads: readonly Load[]): Fit[] {
  return loads.map((load) => {
    const request = requestsOf(load.workload);
    const { apart } = load.workload;
    const taken = new Set<string>();
    const isTaken = (node: Node) => apart !== "anywhere" && taken.has(domainOf(node, apart));
    let fitted = 0;
    for (const node of load.group.eligible) {
      while (fitted < load.members && !isTaken(node) && hasRoom(free.get(node), request)) {
        if (apart !== "anywhere") taken.add(domainOf(node, apart));
        take(free, node, request);
        fitted += 1;
      }
      if (fitted === load.members) return { members: fitted };
    }
    const open = load.group.eligible.filter((node) => !isTaken(node)).flatMap((node) => free.get(node) ?? []);
    const [missing] = open.map((left) => minus(request, left)).toSorted((a, b) => a.memory - b.memory || a.cpu - b.cpu);
    return { members: fitted, ...(missing === undefined ? {} : { missing }) };
  });
}

/** The same, unless that leaves somebody out and all find room where they are spread, those with the fewest nodes to choose from first. */
export function fitOf(free: ReadonlyMap<Node, Amount>, loads: readonly Load[]): Fit[] {
  const packed = firstFit(new Map(free), loads);
  if (allFit(loads, packed) || leftOut(free, byChoice(free, loads)).length > 0) return packed;
  return loads.map(({ members }) => ({ members }));
}

/** Who finds no room although there is enough, if those with the most nodes to choose from come first: nobody moves a pod that runs. */
export const crowdedOut = (free: ReadonlyMap<Node, Amount>, loads: readonly Load[]): readonly Load[] =>
  leftOut(free, byChoice(free, loads).toReversed());

function byChoice(free: ReadonlyMap<Node, Amount>, loads: readonly Load[]): readonly Load[] {
  const choice = ({ workload, group, members }: Load): number => {
    const request = requestsOf(workload);
    const open = group.eligible.filter((node) => hasRoom(free.get(node), request));
    return open.length - (workload.apart === "anywhere" ? 1 : members);
  };
  const choices = new Map(loads.map((load) => [load, choice(load)]));
  return loads.toSorted((a, b) => (choices.get(a) ?? 0) - (choices.get(b) ?? 0));
}

function leftOut(free: ReadonlyMap<Node, Amount>, loads: readonly Load[]): readonly Load[] {
  const left = new Map(free);
  return loads.filter((load) => !spread(left, load));
}

/**
 * Gives each member the emptiest node, as the scheduler does, and one that prefers to be left alone last (LeastAllocated and TaintToleration:
 * https://kubernetes.io/docs/reference/scheduling/config/#scheduling-plugins). Whether all found one.
 */
function spread(free: Map<Node, Amount>, { workload, group, members }: Load): boolean {
  const [request, { apart }] = [requestsOf(workload), workload];
  const score = (node: Node): number => {
    const [left, all] = [minus(free.get(node) ?? request, request), allocatableOf(node)];
    const isAvoided = node.taints.some(({ effect }) => effect === "PreferNoSchedule");
    return left.memory / all.memory + left.cpu / all.cpu - (isAvoided ? 2 : 0);
  };
  let open = group.eligible.map((node) => ({ node, score: score(node) }));
  for (let member = 0; member < members; member += 1) {
    open = open.filter(({ node }) => hasRoom(free.get(node), request));
    if (open.length === 0) return false;
    const chosen = open.reduce((best, one) => (one.score > best.score ? one : best));
    take(free, chosen.node, request);
    chosen.score = score(chosen.node);
    if (apart !== "anywhere") open = open.filter(({ node }) => domainOf(node, apart) !== domainOf(chosen.node, apart));
  }
  return true;
}

const allFit = (loads: readonly Load[], fits: readonly Fit[]): boolean =>
  fits.every((fit, place) => fit.members === loads[place]?.members);

/** What is missing on a node, as a person would have to add it: `1.5 GiB of memory and 0.2 cores`. */
export function missingText({ memory, cpu, pods }: Amount): string {
  const parts = [
    ...(memory > 0 ? [`${formatMebibytes(Math.ceil(memory))} of memory`] : []),
    ...(cpu > 0 ? [`${formatMillicores(cpu)} cores`] : []),
    ...(pods > 0 ? [`room for ${pods} pod${pods === 1 ? "" : "s"}`] : []),
  ];
  return parts.join(" and ");
}

function hasRoom(left: Amount | undefined, request: Amount): boolean {
  return left !== undefined && !isOverfull(minus(left, request));
}

/** The largest members first, so that small ones fill the gaps. */
export function largestFirst(loads: readonly Load[]): Load[] {
  return loads.toSorted((a, b) => requestsOf(b.workload).memory - requestsOf(a.workload).memory);
}

/**
 * How many members of each load find room on `nodes` when everything else is there already: the worst place in the queue
 * for each of them. Loads that all fit together are not asked one by one.
 */
export function roomFor(nodes: readonly Node[], loads: readonly Load[]): (load: Load) => Fit {
  const movable = largestFirst(loads.filter((load) => !isFixed(load.workload))).map((load) => placeable(load, nodes));
  if (allFit(movable, fitOf(freeRoom(nodes, loads), movable))) return ({ members }) => ({ members });
  return (load) => {
    const others = movable.filter((other) => other.group !== load.group);
    return firstFit(freeRoom(nodes, loads), [...others, placeable(load, nodes)]).at(-1) ?? { members: 0 };
  };
}

/** No more members than places are left for: who finds no place takes no room. */
export function placeable(load: Load, nodes: readonly Node[]): Load {
  const left = new Set(nodes);
  const eligible = load.group.eligible.filter((node) => left.has(node));
  const { apart } = load.workload;
  const places = apart === "anywhere" ? load.members : new Set(eligible.map((node) => domainOf(node, apart))).size;
  return { ...load, members: eligible.length === 0 ? 0 : Math.min(load.members, places) };
}
