import { setTimeout as sleep } from "node:timers/promises";
import { factsOf, type BudgetFacts, type ObjectFacts } from "../../../cli/lib/charts/facts.ts";
import { manifestsOf } from "../../../cli/lib/charts/k3s-objects.ts";
import { listAt, mapAt, textAt, type KubernetesObject } from "../../../cli/lib/charts/kubernetes.ts";
import { objectsOfPlan } from "../../../cli/lib/charts/own-objects.ts";
import type { PodFacts } from "../../../cli/lib/charts/pods.ts";
import type { FleetPlan, SitePlan } from "../../../plan/plans.ts";
import type { Api } from "./api.ts";
import { madeByCalico } from "./calico.ts";
import { chartPodsOf, type ChartPods } from "./chart-pods.ts";
import { startCluster, type Cluster } from "./cluster.ts";
import { define, definitionsOf } from "./crds.ts";
import { plugDevices, plugGraphicsCards } from "./devices.ts";
import { bundledTraefik, k3sPods } from "./k3s-pods.ts";
import { madeByLonghorn } from "./longhorn.ts";
import { nodesOf, register, type FakeNode } from "./nodes.ts";
import { seen, type SeenPod } from "./placement.ts";
import type { ProgramFiles } from "./programs.ts";
import { registeredObjects } from "./registered.ts";
import { settingsOf } from "./site.ts";
import { controllerOf, withInjected } from "./templates.ts";
import { claimOfVolume, claimsOfPod, classesOf, localPath, provision } from "./volumes.ts";

export interface Clocks {
  readonly apiServerArguments: readonly string[];
  readonly controllerManagerArguments: readonly string[];
  readonly leaseSeconds: number;
}

export interface SiteAsked {
  readonly fleet: FleetPlan;
  readonly plan: SitePlan;
  /** Where `facts/` is that holds what charts make. */
  readonly root: string;
  /** Default: those of the plan. */
  readonly nodes?: readonly FakeNode[];
  /** Of a cluster that notices a loss sooner. */
  readonly clocks?: Clocks;
}

export interface RunningSite {
  readonly cluster: Cluster;
  /** Waits until whatever pods there are have a node or a reason, and nothing changes any more. */
  settled(): Promise<readonly SeenPod[]>;
  stop(): Promise<void>;
}

/** A site on fake nodes: every object of ours, and the pods that charts, operators and k3s make. */
export async function runSite(files: ProgramFiles, asked: SiteAsked): Promise<RunningSite> {
  const planned = settingsOf(asked.plan);
  const cluster = await startCluster(files, {
    ...planned,
    apiServerArguments: [...(planned.apiServerArguments ?? []), ...(asked.clocks?.apiServerArguments ?? [])],
    controllerManagerArguments: [
      ...(planned.controllerManagerArguments ?? []),
      ...(asked.clocks?.controllerManagerArguments ?? []),
    ],
    ...(asked.clocks === undefined ? {} : { leaseSeconds: asked.clocks.leaseSeconds }),
  });
  try {
    const end = await settle(cluster, asked);
    return {
      cluster,
      settled: () => settled(cluster),
      stop: async () => {
        await end();
        await cluster.stop();
      },
    };
  } catch (error) {
    await cluster.stop();
    throw error;
  }
}

/**
 * Brings a site's nodes, objects and pods into a cluster that has none.
 * @returns ends what gives volumes to claims
 */
export async function settle(cluster: Cluster, asked: SiteAsked): Promise<() => Promise<void>> {
  const { fleet, plan, root } = asked;
  const { api } = cluster;
  const own = [...manifestsOf(plan), ...(await registeredObjects(fleet, plan))];
  const facts = [
    ...(await chartPodsOf(plan, root)),
    ...plan.services.map((service) => ofOperators(factsOf(objectsOfPlan(service), service.namespace))),
  ];
  const made = facts.flatMap(({ pods }) => pods.filter(stays).map(controllerOf));
  const controllers = [...made, ...madeByLonghorn(plan), ...madeByCalico(plan), ...k3sPods, ...bundledTraefik(own)];
  const budgets = facts.flatMap((one) => one.budgets.map(budgetOf));
  await define(api, definitionsOf(own));
  await register(api, asked.nodes ?? nodesOf(plan));
  await plugDevices(api, own);
  await plugGraphicsCards(api);
  if (plan.facts.kubernetes.localStorage) await api.apply(localPath);
  const applications = own.filter(makesPods).map(withInjected);
  for (const object of own.filter((one) => !makesPods(one))) await api.apply(object);
  for (const { kind, metadata } of own) if (kind === "Namespace") await cluster.accountIn(metadata.name);
  const end = provision(api, classesOf(plan));
  for (const claim of claimsOf(controllers, plan)) await api.apply(claim);
  // In the order of a deployment, which the plan's budget counts on: what is on every node, the platform, then applications.
  const waves = [
    [...controllers, ...applications].filter(isOnEveryNode),
    [...budgets, ...controllers.filter((one) => !isOnEveryNode(one))],
    applications.filter((one) => !isOnEveryNode(one)),
  ];
  for (const wave of waves) {
    await settled(cluster, 0);
    for (const object of wave) await api.apply(object);
  }
  return end;
}

const makesPods = ({ kind }: KubernetesObject): boolean =>
  [...controllerKinds, "HorizontalPodAutoscaler"].includes(kind);
const isOnEveryNode = ({ kind }: KubernetesObject): boolean => kind === "DaemonSet" || kind === "Pod";

/** Of objects of ours, which are applied as they are, only what operators make of them is missing. */
const ofOperators = ({ pods }: ObjectFacts): ChartPods => ({
  pods: pods.filter(({ controller }) => controller === "operator"),
  budgets: [],
});

/** Pods that stay. */
const stays = ({ hook, controller }: PodFacts): boolean =>
  hook === undefined && controller !== "Job" && controller !== "CronJob";

/** Of CNPG's two budgets of a cluster the one that spares the primary is not there: its operator moves that off a cordoned node. */
const budgetOf = ({ name, namespace, selector, minAvailable, maxUnavailable }: BudgetFacts): KubernetesObject => ({
  apiVersion: "policy/v1",
  kind: "PodDisruptionBudget",
  metadata: { name, namespace },
  spec: { selector, minAvailable: amountOf(minAvailable), maxUnavailable: amountOf(maxUnavailable) },
});

const amountOf = (text: string | undefined): string | number | undefined =>
  text === undefined || text.endsWith("%") ? text : Number(text);

/** Claims that a chart makes beside its pods; of those that are kept only the name is known, so their class and size are the footprint's. */
function claimsOf(controllers: readonly KubernetesObject[], { services }: SitePlan): readonly KubernetesObject[] {
  return controllers.flatMap((object) =>
    listAt(object, "spec", "template", "spec", "volumes").flatMap((volume) => {
      const name = textAt(volume, "persistentVolumeClaim", "claimName");
      const { namespace } = object.metadata;
      const store = services
        .filter((service) => service.namespace === namespace)
        .flatMap(({ footprint }) => footprint.workloads)
        .find(({ controller, stores }) => controller === object.kind && stores !== undefined)?.stores;
      if (name === undefined || store === undefined) return [];
      const resources = { requests: { storage: store.size } };
      const spec = { accessModes: ["ReadWriteOnce"], resources, storageClassName: store.storageClass };
      return [{ apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: { name, namespace }, spec }];
    }),
  );
}

const controllerKinds = ["Deployment", "StatefulSet", "DaemonSet"];

/** Waits until whatever pods there are have a node or a reason, and nothing has changed for `quiet` milliseconds. */
export async function settled(cluster: Cluster, quiet = 3_000): Promise<readonly SeenPod[]> {
  const deadline = Date.now() + 120_000;
  let before = "";
  let since = Date.now();
  for (;;) {
    cluster.check();
    const objects = await cluster.api.list({ apiVersion: "v1", kind: "Pod" });
    const pods = objects.map(seen);
    const undecided = await undecidedOf(cluster.api, objects);
    const incomplete = await incompleteIn(cluster.api);
    const now = pods.map(({ name, node, because, leaving }) => `${name} ${node ?? typeof because} ${leaving}`).join();
    if (now !== before || undecided.length + incomplete.length > 0) since = Date.now();
    before = now;
    if (undecided.length + incomplete.length === 0 && Date.now() - since >= quiet) return pods;
    if (Date.now() > deadline) {
      const names = undecided.map(({ name }) => name);
      throw new Error(`still changing: ${[...names, ...incomplete].join(", ") || now}`);
    }
    await sleep(500);
  }
}

/**
 * Pods without a node that the scheduler has not judged yet, or only turned away because a claim was not bound, although each of
 * their claims has a volume: the controller that binds them may take until its next round.
 */
async function undecidedOf(api: Api, pods: readonly KubernetesObject[]): Promise<readonly SeenPod[]> {
  const waiting = pods.filter((pod) => seen(pod).node === undefined);
  if (waiting.length === 0) return [];
  const volumes = await api.list({ apiVersion: "v1", kind: "PersistentVolume" });
  const reserved = new Set(volumes.map(claimOfVolume));
  return waiting.flatMap((pod) => {
    const one = seen(pod);
    const hasVolumes = claimsOfPod(pod).every((claim) => reserved.has(claim));
    return one.because === undefined || (hasVolumes && aboutBinding.test(one.because)) ? [one] : [];
  });
}

/** https://github.com/kubernetes/kubernetes/tree/v1.34.3/pkg/scheduler/framework/plugins/volumebinding */
const aboutBinding = /unbound immediate PersistentVolumeClaims|didn't find available persistent volumes/;

/** Controllers that have not made, or not replaced, the pods that they are to make. */
async function incompleteIn(api: Api): Promise<readonly string[]> {
  const all = await Promise.all(controllerKinds.map((kind) => api.list({ apiVersion: "apps/v1", kind })));
  const scalers = await api.list({ apiVersion: "autoscaling/v2", kind: "HorizontalPodAutoscaler" });
  const scaling = scalers.filter(
    (one) => Number(mapAt(one, "status")["currentReplicas"] ?? 0) < Number(mapAt(one, "spec")["minReplicas"] ?? 1),
  );
  return [
    ...scaling.map(({ kind, metadata }) => `${kind} ${metadata.name}`),
    ...all.flat().flatMap((object) => {
      const { kind, metadata } = object;
      const status = mapAt(object, "status");
      const [made, due] =
        kind === "DaemonSet"
          ? [status["currentNumberScheduled"], status["desiredNumberScheduled"]]
          : [status["replicas"], mapAt(object, "spec")["replicas"]];
      const told = status["observedGeneration"] === metadata["generation"];
      return told && Number(made ?? 0) === Number(due ?? 0)
        ? []
        : [`${kind} ${metadata.name} (${Number(made ?? 0)} of ${Number(due ?? 0)})`];
    }),
  ];
}
