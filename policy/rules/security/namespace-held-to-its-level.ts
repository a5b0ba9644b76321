import { isUnknown } from "@isthmus/core";
import {
  kubernetesKind,
  namespaceOf,
  releaseType,
  serviceType,
  subject,
  textAt,
  type PolicyResource,
} from "../../resource.ts";
import { defineRule, fail, notApplicable, notSeen, unknown } from "../../rule.ts";
import type { StackView } from "../../stack-view.ts";
import { podSecurityLevel, podSecurityLevels } from "../../subjects/pod-security.ts";
import { mayRunPods, podsIn } from "../../subjects/pods.ts";

const label = "pod-security.kubernetes.io/enforce";

export const namespaceHeldToItsLevel = defineRule({
  id: "namespace-held-to-its-level",
  summary: "No namespace admits pods of a wider Pod Security level than those that run in it need.",
  severity: "high",
  enforcement: "mandatory",
  fix: "Set the label `pod-security.kubernetes.io/enforce` to the level that the finding names: whoever may create pods in a namespace that is `privileged` has its nodes.",
  docs: "https://kubernetes.io/docs/concepts/security/pod-security-admission/#pod-security-admission-labels-for-namespaces",
  scope: "stack",
  searches: ["metadata.labels"],
  applies: (resource) => kubernetesKind(resource) === "Namespace",
  check: (resource, { stack }) => {
    const level = textAt(resource.props, "metadata", "labels", label);
    if (level === undefined) return [notApplicable("it leaves its level to the cluster")];
    if (isUnknown(level)) return [unknown(`the label ${label}`)];
    const needed = neededIn(textAt(resource.props, "metadata", "name") ?? resource.name, stack);
    if (needed === undefined) return [notSeen(`nobody knows here what all pods of ${subject(resource)} need`)];
    const widest = podSecurityLevels[Math.max(...needed.map(rank))] ?? "restricted";
    if (rank(level) <= rank(widest)) return [];
    const problem = `${subject(resource)} admits pods of the level ${level}, and what runs in it needs ${widest}`;
    return [fail(problem, `Set its label \`${label}\` to \`${widest}\`.`)];
  },
});

const rank = (level: string): number => podSecurityLevels.findIndex((one) => one === level);

/** The levels that a namespace needs: as its services state them, or else by its pods; `undefined` where not all of those are known. */
function neededIn(namespace: string, stack: StackView): readonly string[] | undefined {
  const isWithin = ({ props }: PolicyResource): boolean => textAt(props, "namespace") === namespace;
  const services = stack.ofType(serviceType).filter(isWithin);
  if (services.length > 0) return services.map(({ props }) => textAt(props, "footprint", "podSecurity") ?? "");
  const unseen = stack.ofType(releaseType).some((release) => isWithin(release) && release.objectsSeen !== true);
  return unseen ? undefined : stack.once(levelsOfPods).get(namespace);
}

function levelsOfPods(stack: StackView): ReadonlyMap<string, readonly string[]> {
  const levels = new Map<string, string[]>();
  for (const resource of stack.all()) {
    const found = mayRunPods(resource) ? podsIn(resource).map(({ spec }) => podSecurityLevel(spec)) : [];
    if (found.length > 0) levels.set(namespaceOf(resource), [...(levels.get(namespaceOf(resource)) ?? []), ...found]);
  }
  return levels;
}
