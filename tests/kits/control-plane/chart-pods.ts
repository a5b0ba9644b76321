import { isDeepStrictEqual } from "node:util";
import {
  hashOf,
  podFragment,
  priorityClassOf,
  toMebibytes,
  toMillicores,
  unique,
  type Aspect,
  type Workload,
} from "@isthmus/core";
import { factsOf, type BudgetFacts, type ObjectFacts, type ReleaseFacts } from "../../../cli/lib/charts/facts.ts";
import { readKept } from "../../../cli/lib/charts/kept.ts";
import { isOf } from "../../../cli/lib/charts/laws/pods-stated.ts";
import { valuesOfPlan } from "../../../cli/lib/charts/own-objects.ts";
import type { PodFacts } from "../../../cli/lib/charts/pods.ts";
import type { SitePlan } from "../../../plan/plans.ts";
import type { PlacedRelease, ServicePlan } from "../../../plan/service-plans.ts";
import { chartsAreAtHand, isAtHand, renderedObjects } from "./charts.ts";

/** Pods that a release has, and their budgets. */
export type ChartPods = Pick<ObjectFacts, "pods" | "budgets">;

/**
 * What charts make of a site's releases: rendered where they are at hand, else as `facts/` keeps it. Facts are kept of the default stacks
 * alone: with other values the pods of a chart are theirs, with what this plan says at the places that the chart was seen to read.
 */
export async function chartPodsOf(plan: SitePlan, root: string): Promise<readonly ChartPods[]> {
  const rendered = await renderedObjects(plan);
  const kept = keptIn(root);
  return plan.services.flatMap((service) =>
    service.releases.map((release): ChartPods => {
      const objects = rendered?.get(release.name);
      if (objects !== undefined) return factsOf(objects, release.namespace);
      const values = hashOf(valuesOfPlan(release));
      const same = kept.find((facts) => facts.release === release.name && facts.values === values);
      return same ?? elsewhere(release, service, { plan, kept });
    }),
  );
}

const keptIn = (root: string): readonly ReleaseFacts[] =>
  ["site-a", "site-b"].flatMap((site) => [...readKept(root, site).releases.values()]);

/** Charts of a site whose pods cannot be known here. */
export function unknownCharts({ services }: SitePlan, root: string): readonly string[] {
  const kept = keptIn(root).map(({ chart }) => chart.name);
  const names = services.flatMap(({ releases, footprint }) =>
    releases
      .map(({ chart }) => chart.name)
      .filter((name) => !(chartsAreAtHand ? isAtHand(name) : kept.includes(name) || footprint.notStated !== undefined)),
  );
  return unique(names);
}

interface Known {
  readonly plan: SitePlan;
  readonly kept: readonly ReleaseFacts[];
}

function elsewhere(release: PlacedRelease, service: ServicePlan, { plan, kept }: Known): ChartPods {
  const ofChart = kept.filter(({ chart }) => chart.name === release.chart.name);
  const facts = ofChart.find((one) => one.release === release.name) ?? ofChart[0];
  // Nothing can be known of a person's own chart.
  if (facts === undefined && service.footprint.notStated !== undefined) return { pods: [], budgets: [] };
  if (facts === undefined) throw new Error(`no facts are kept of the chart ${release.chart.name}`);
  const { pods, budgets } = renamed(facts, release);
  const { workloads } = service.footprint;
  const stated = pods.flatMap((one) => {
    const workload = workloads.find((candidate) => isOf(one, candidate));
    return workload === undefined ? [] : [placed(one, workload, { release, site: plan.facts.name })];
  });
  return { pods: stated, budgets };
}

/** Names and labels of a release contain its own name. */
function renamed(facts: ReleaseFacts, { name, namespace }: PlacedRelease): ChartPods {
  const { pods, budgets }: ChartPods = facts;
  const text = JSON.stringify({ pods, budgets });
  const own = JSON.parse(facts.release === name ? text : text.replaceAll(facts.release, name)) as {
    readonly pods: readonly PodFacts[];
    readonly budgets: readonly BudgetFacts[];
  };
  return {
    pods: own.pods.map((one) => ({ ...one, namespace })),
    budgets: own.budgets.map((one) => ({ ...one, namespace })),
  };
}

interface Place {
  readonly release: PlacedRelease;
  readonly site: string;
}

function placed(pods: PodFacts, workload: Workload, { release, site }: Place): PodFacts {
  const fragment = podFragment(workload, site);
  const left = release.leftToChart[workload.name] ?? {};
  const said = <Value>(aspect: Aspect, otherwise: Value): Value =>
    left[aspect] === undefined && fragment[aspect] !== undefined ? (fragment[aspect] as Value) : otherwise;
  return {
    ...pods,
    replicas: said("replicas", pods.replicas),
    affinity: said("affinity", pods.affinity),
    tolerations: said("tolerations", pods.tolerations),
    priorityClass: priorityClassOf(workload.priority)?.name,
    update: said("rollout", isOfRollout(pods) ? {} : pods.update),
    containers: left.requests === undefined ? asking(pods, workload) : pods.containers,
    claims: pods.claims.map((claim) => ({ ...claim, storageClass: said("storageClass", claim.storageClass) })),
  };
}

/** A Deployment rolls so where its members keep apart by rule, which depends on the nodes. */
const isOfRollout = ({ update }: PodFacts): boolean =>
  isDeepStrictEqual(update, { type: "RollingUpdate", rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } });

/** Said, so that no LimitRange says something else. */
const nothing = { memory: "0", cpu: "0" };

/** All that a pod asks for is asked for by its first container: the scheduler counts their sum. */
function asking({ containers }: PodFacts, { requests }: Workload): PodFacts["containers"] {
  const all = { memory: `${toMebibytes(requests.memory)}Mi`, cpu: `${toMillicores(requests.cpu)}m` };
  const first = containers.find(({ init }) => !init);
  return containers
    .filter(({ init }) => !init)
    .map((one) => ({ ...one, requests: one === first ? all : nothing, limits: {} }));
}
