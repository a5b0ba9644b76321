import { type Budget, type Unschedulable } from "@isthmus/availability";
import {
  amountOf,
  mayRunOn,
  membersAt,
  toMebibytes,
  toMillicores,
  unique,
  type Node,
  type Workload,
} from "@isthmus/core";
import { listAt, textAt, textsAt, type Json, type KubernetesObject } from "../../../cli/lib/charts/kubernetes.ts";
import { selects } from "../../../policy/subjects/selects.ts";
import type { SitePlan } from "../../../plan/plans.ts";
import { requestsOfServer } from "./nodes.ts";

/** A pod as the API server has it. */
export interface SeenPod {
  readonly name: string;
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Absent: it is on none. */
  readonly node?: string | undefined;
  /** Why it is on none, as the scheduler says it. */
  readonly because?: string | undefined;
  readonly leaving: boolean;
  /** It runs, with its volumes. */
  readonly ready: boolean;
  readonly requests: { readonly memory: number; readonly cpu: number };
}

export function seen(pod: KubernetesObject): SeenPod {
  const { name, namespace = "" } = pod.metadata;
  const scheduled = listAt(pod, "status", "conditions").find(({ type }) => type === "PodScheduled");
  return {
    name,
    namespace,
    labels: textsAt(pod.metadata, "labels"),
    node: textAt(pod, "spec", "nodeName"),
    because: scheduled?.["status"] === "False" ? textAt(scheduled, "message") : undefined,
    leaving: textAt(pod.metadata, "deletionTimestamp") !== undefined,
    ready: listAt(pod, "status", "conditions").some(({ type, status }) => type === "Ready" && status === "True"),
    requests: { memory: requested(pod, "memory") / 2 ** 20, cpu: requested(pod, "cpu") * 1000 },
  };
}

/** What the scheduler counts: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/#resource-sharing-within-containers */
function requested(pod: KubernetesObject, resource: string): number {
  const of = (container: Json): number => amountOf(textsAt(container, "resources", "requests")[resource] ?? "0");
  const first = listAt(pod, "spec", "initContainers");
  const beside = first.filter(({ restartPolicy }) => restartPolicy === "Always").reduce((sum, one) => sum + of(one), 0);
  const running = listAt(pod, "spec", "containers").reduce((sum, one) => sum + of(one), beside);
  return Math.max(running, ...first.map(of));
}

/** A workload of a footprint, and its pods. */
interface Stated {
  readonly id: string;
  readonly workload: Workload;
  readonly pods: readonly SeenPod[];
}

function statedOf({ services }: SitePlan, pods: readonly SeenPod[]): readonly Stated[] {
  return services.flatMap(({ instance, namespace, footprint }) =>
    footprint.workloads
      .filter(({ controller }) => controller !== "host")
      .map((workload) => ({
        id: `${instance}/${workload.name}`,
        workload,
        pods: pods.filter(
          (pod) => pod.namespace === namespace && selects({ matchLabels: workload.selector }, pod.labels),
        ),
      })),
  );
}

/** Of amounts of one pod: in the plan they are whole mebibytes and thousandths of a core. */
const tolerance = 1;

/** What is otherwise in the cluster than the plan says, a line each. */
export function disagreements(plan: SitePlan, budget: Budget, pods: readonly SeenPod[]): readonly string[] {
  // Pods of jobs end; on a fake node they never would.
  const staying = pods.filter(({ leaving, labels }) => !leaving && !("batch.kubernetes.io/job-name" in labels));
  const stated = statedOf(plan, staying);
  const known = new Set(stated.flatMap((one) => one.pods));
  const { unschedulable = [], crowdedOut } = budget.sites.find(({ site }) => site === plan.facts.name) ?? {};
  const isTight = crowdedOut !== undefined || unschedulable.some(({ because }) => because === "no room");
  return [
    ...stated.flatMap((one) => ofWorkload(one, plan, { unschedulable, isTight })),
    ...ofRoom(staying, unschedulable),
    ...staying
      .filter((pod) => !known.has(pod) && pod.namespace !== "kube-system")
      .map(({ namespace, name }) => `${namespace}/${name}: no footprint states it`),
    ...ofNodes(plan, budget, stated),
  ];
}

function ofWorkload(
  { id, workload, pods }: Stated,
  { facts }: SitePlan,
  told: Pick<Told, "unschedulable" | "isTight">,
): string[] {
  const { nodes } = facts.topology;
  const may = new Set(nodes.filter((node) => mayRunOn(workload, node)).map(({ name }) => name));
  const placed = pods.filter(({ node }) => node !== undefined);
  return [
    ...ofNumber({ id, workload, pods }, { site: facts.name, open: may.size, ...told }),
    ...placed
      .filter(({ node = "" }) => !may.has(node))
      .map(({ name, node }) => `${id}: ${name} is on ${node ?? ""}, where it may not be`),
    ...together(workload, placed, nodes).map((place) => `${id}: several are on ${place}, and are to keep apart`),
    ...pods
      .filter((pod) => differs(pod, workload, nodes))
      .map(
        ({ name, requests }) =>
          `${id}: ${name} asks for ${requests.memory} MiB and ${requests.cpu}m, not ${workload.requests.memory} and ${workload.requests.cpu}`,
      ),
  ];
}

interface Told {
  readonly site: string;
  /** Nodes that may have it. */
  readonly open: number;
  readonly unschedulable: readonly Unschedulable[];
  /** The plan has no room for somebody, or warns that somebody may find none. */
  readonly isTight: boolean;
}

/**
 * As many have a node as the plan says, and the others wait for its reason. Who finds no room where some do not is a matter of who came
 * first: then anybody may wait for that.
 */
function ofNumber({ id, workload, pods }: Stated, { site, open, unschedulable, isTight }: Told): string[] {
  const placed = pods.filter(({ node }) => node !== undefined).length;
  const reasons = pods.filter(({ node }) => node === undefined).map(({ because = "nothing is said of it" }) => because);
  const own = unschedulable.filter(
    (one) => one.service === `${site}/${id.split("/")[0] ?? ""}` && one.workload === workload.name,
  );
  const never = own.filter(({ because }) => because === "no node may have it");
  const expected = (membersAt(workload, site) ?? open) - never.reduce((sum, { members }) => sum + members, 0);
  const isCrowded = isTight && reasons.some(lacksRoom);
  if (placed !== expected && !(isCrowded && placed < expected))
    return [
      `${id}: ${placed} of ${expected} are on nodes${reasons.length === 0 ? "" : `: ${unique(reasons).join("; ")}`}`,
    ];
  const told = never.map(({ why }) => why).join("; ");
  return unique(reasons.flatMap(refusalsIn))
    .filter(() => never.length > 0)
    .filter((refusal) => !told.includes(refusal))
    .map((refusal) => `${id}: some wait because of ${refusal}, and the plan says: ${told}`);
}

/** Where the plan says that somebody finds no room, somebody waits for that. */
function ofRoom(pods: readonly SeenPod[], unschedulable: readonly Unschedulable[]): string[] {
  const without = unschedulable.filter(({ because }) => because === "no room");
  if (without.length === 0 || pods.some(({ because }) => because !== undefined && lacksRoom(because))) return [];
  const names = without.map(({ service, workload }) => `${service}/${workload}`);
  return [`all find room, and the plan has none for ${names.join(", ")}`];
}

const lacksRoom = (reason: string): boolean => /Insufficient|Too many pods/.test(reason);

/**
 * Words of the scheduler, and those of the plan for the same: ErrReason… in
 * https://github.com/kubernetes/kubernetes/tree/v1.34.3/pkg/scheduler/framework/plugins
 */
const refusals: readonly (readonly [RegExp, string])[] = [
  [/untolerated taint/, "taint"],
  [/didn't match Pod's node affinity\/selector/, "node affinity"],
  [/didn't match pod anti-affinity rules|didn't satisfy existing pods anti-affinity rules/, "anti-affinity"],
  [/didn't match pod topology spread constraints/, "anti-affinity"],
  [/didn't have free ports/, "anti-affinity"],
];

const refusalsIn = (reason: string): readonly string[] =>
  refusals.flatMap(([pattern, refusal]) => (pattern.test(reason) ? [refusal] : []));

function differs({ requests, node }: SeenPod, workload: Workload, nodes: readonly Node[]): boolean {
  const cores = toMillicores(nodes.find(({ name }) => name === node)?.cpu ?? "0");
  const { percentOfCores } = workload;
  const cpu = percentOfCores === undefined ? toMillicores(workload.requests.cpu) : (cores * percentOfCores) / 100;
  return (
    Math.max(Math.abs(requests.memory - toMebibytes(workload.requests.memory)), Math.abs(requests.cpu - cpu)) >
    tolerance
  );
}

function together({ runsOn }: Workload, placed: readonly SeenPod[], nodes: readonly Node[]): readonly string[] {
  return runsOn.spread
    .filter(({ required, over }) => required && over !== "site")
    .flatMap(({ over }) => {
      const places = placed.map(
        ({ node = "" }) => (over === "host" ? nodes.find(({ name }) => name === node)?.host : node) ?? node,
      );
      return [...new Set(places.filter((place, index) => places.indexOf(place) !== index))];
    });
}

/** What stands on a node in any case comes to what the plan takes from it, and all that is there to no more than it may have. */
function ofNodes(plan: SitePlan, budget: Budget, stated: readonly Stated[]): string[] {
  const ofServer = requestsOfServer(plan);
  // Which nodes are left without such a pod is a matter of who came first.
  const isKeptOff = ({ workload: { members, runsOn }, pods }: Stated): boolean =>
    "perNode" in members &&
    runsOn.spread.some(({ required }) => required) &&
    pods.some(({ node }) => node === undefined);
  if (stated.some(isKeptOff)) return [];
  return budget.nodes
    .filter(({ site }) => site === plan.facts.name)
    .flatMap(({ node, role, fixed, capacity, reserved }) => {
      const here = (some: readonly Stated[]): readonly SeenPod[] =>
        some.flatMap(({ pods }) => pods.filter((pod) => pod.node === node));
      const perNode = here(stated.filter(({ workload }) => "perNode" in workload.members));
      const host = role === "server" ? ofServer : { memory: 0, cpu: 0 };
      const all = here(stated);
      // Not all that belongs on every node fits here: who gets there is a matter of who came first.
      if (fixed.memory > capacity.memory - reserved.memory || fixed.cpu > capacity.cpu - reserved.cpu) return [];
      return (["memory", "cpu"] as const).flatMap((kind) => {
        const wanted = fixed[kind] - host[kind];
        const is = sum(perNode, kind);
        const room = capacity[kind] - reserved[kind] - host[kind];
        return [
          ...(Math.abs(is - wanted) > tolerance * perNode.length
            ? [`${node}: pods of every node ask for ${is} of ${kind}, and the plan takes ${wanted} for them`]
            : []),
          ...(sum(all, kind) > room
            ? [`${node}: pods ask for ${sum(all, kind)} of ${kind}, and the plan has room for ${room}`]
            : []),
        ];
      });
    });
}

const sum = (pods: readonly SeenPod[], kind: "memory" | "cpu"): number =>
  pods.reduce((total, { requests }) => total + requests[kind], 0);
