import { isUnknown, onceEach } from "@isthmus/core";
import { imagesIn } from "./subjects/images.ts";
import { containerLists, mayRunPods, podsIn, type Container, type Pod } from "./subjects/pods.ts";
import type { PolicyResource } from "./resource.ts";
import {
  defineRule,
  notApplicable,
  notSeen,
  unknown,
  type Outcome,
  type Rule,
  type RuleContext,
  type RuleDefinition,
} from "./rule.ts";
import { unknownPart } from "./unknown-parts.ts";
import { firstUnknown } from "./walk.ts";

type OfPods<Settings> = Omit<RuleDefinition<Settings>, "scope" | "objectsOnly" | "applies" | "check"> & {
  /** Keys of the specification that decide the answer: it is `unknown` where nothing is found and one of them is not known yet. */
  readonly reads: readonly string[];
  /** Default: the answer depends on the pods, and on what their service states. */
  readonly scope?: "stack" | undefined;
};

/** A rule about pods, wherever they are described: in objects of the program, and in those that charts make. */
export function podRule<Settings = unknown>({
  reads,
  check,
  ...facts
}: OfPods<Settings> & { readonly check: (pod: Pod, context: RuleContext<Settings>) => readonly Outcome[] }): Rule {
  return ruleOf(facts, (pod, context) => decided(check(pod, context), pod, reads));
}

/** The same about each container of a pod by itself. */
export function containerRule<Settings = unknown>({
  reads,
  check,
  ...facts
}: OfPods<Settings> & {
  readonly check: (container: Container, context: RuleContext<Settings>) => readonly Outcome[];
}): Rule {
  return ruleOf(facts, (pod, context) =>
    pod.containers.flatMap((container) => decided(check(container, context), container, reads)),
  );
}

function ruleOf<Settings>(
  facts: Omit<OfPods<Settings>, "reads">,
  check: (pod: Pod, context: RuleContext<Settings>) => readonly Outcome[],
): Rule {
  return defineRule<Settings>({
    ...facts,
    scope: facts.scope ?? "resource",
    objectsOnly: true,
    applies: mayRunPods,
    check: (resource, context) => {
      const pods = podsIn(resource);
      return pods.length === 0
        ? [withoutPods(resource)]
        : pods.flatMap((pod) => [...check(pod, context), ...unknownContainers(pod)]);
    },
  });
}

/** Containers, or lists of them, that are not known yet beside those that are. */
const unknownContainers = ({ spec, at }: Pod): readonly Outcome[] =>
  containerLists.filter((list) => [spec[list]].flat().some(isUnknown)).map((list) => unknown(`${at}.${list}`));

/** Why an object has no pods to look at: they are not known yet, an operator makes them, or it runs none. */
const withoutPods = onceEach((resource: PolicyResource): Outcome => {
  const { spec } = resource.props;
  const open = unknownPart({ ...resource, props: { spec } }, "anywhere");
  if (open !== undefined) return unknown(open);
  return imagesIn("spec", spec).length === 0
    ? notApplicable("it runs no pods")
    : notSeen("its operator makes the pods, and nobody sees them here");
});

/** What was found; `unknown` where that is nothing, and something that decides it is not known yet. */
function decided(
  found: readonly Outcome[],
  { spec, at }: Pick<Pod, "spec" | "at">,
  reads: readonly string[],
): readonly Outcome[] {
  if (found.length > 0) return found;
  if (isUnknown(spec)) return [unknown(at)];
  const open = reads.map((key) => firstUnknown(`${at}.${key}`, spec[key])).find((path) => path !== undefined);
  return open === undefined ? [] : [unknown(open)];
}
