import {
  below,
  getAt,
  keyText,
  priorityClassOf,
  unique,
  type Finding,
  type Footprint,
  type Manifest,
} from "@isthmus/core";
import type { ConfiguredService } from "../config/configured-service.ts";
import { defineRule } from "./rules.ts";
import type { RenderedPods } from "./render-pods.ts";

const priorityWithoutEffectRule = defineRule({
  id: "priority-without-effect",
  severity: "high",
  summary: "A priority that a person chooses for a service reaches its pods.",
  fix: "Remove `priority` of this service.",
  docs: "docs/guide/priorities.md",
});

/** A footprint whose workloads have the priority that a person chose, or else that of their service. */
export function withPriority(footprint: Footprint, { service, priority: chosen }: ConfiguredService): Footprint {
  const priority = service.priority === "system" ? service.priority : (chosen ?? service.priority);
  if (priority === undefined) return footprint;
  return { ...footprint, workloads: footprint.workloads.map((workload) => ({ ...workload, priority })) };
}

/** A chosen priority that Isthmus cannot give to the pods. */
export function priorityWithoutEffect(
  { releases, objects }: RenderedPods,
  { instance, service, priority, from }: ConfiguredService,
): Finding[] {
  if (priority === undefined) return [];
  const at = below(from, "priority");
  const refuse = (because: string): Finding[] => [
    {
      rule: priorityWithoutEffectRule.id,
      at,
      problem: `the priority of ${instance} cannot be chosen: ${because}`,
      fix: `remove ${keyText(at)}`,
    },
  ];
  if (service.priority === "system") return refuse("its pods come with a class of their own, above all others");
  if ([...releases, ...objects].every(({ plan }) => Object.keys(plan.pods ?? {}).length === 0))
    return refuse("Isthmus knows of no pods of it");
  const written = objects.find(
    ({ plan }) => getAt(plan.manifest, "spec.template.spec.priorityClassName") !== undefined,
  );
  if (written === undefined) return [];
  return refuse(`the ${written.manifest.kind} ${written.manifest.metadata.name} names a class itself`);
}

/**
 * The classes that pods of these services name. None preempts: what preview says about room after a failure assumes that a pod that runs
 * keeps its node.
 */
export function priorityClassesOf(services: readonly { readonly footprint: Footprint }[]): readonly Manifest[] {
  const workloads = services.flatMap(({ footprint }) => footprint.workloads);
  return unique(workloads.flatMap(({ priority }) => priorityClassOf(priority) ?? []))
    .toSorted((a, b) => b.value - a.value)
    .map(({ name, ...rest }) => ({
      apiVersion: "scheduling.k8s.io/v1",
      kind: "PriorityClass",
      metadata: { name },
      ...rest,
      preemptionPolicy: "Never",
    }));
}
