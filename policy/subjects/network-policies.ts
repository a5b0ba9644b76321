import { isUnknown } from "@isthmus/core";
import { listAt, namespaceOf, recordAt, recordsAt, textAt, type Props } from "../resource.ts";
import type { StackView } from "../stack-view.ts";
import { firstUnknown } from "../walk.ts";
import { allPods } from "./pods.ts";

/** For each namespace with pods, the object with pods that comes first: one speaks for all of them. */
export function speakers(stack: StackView): ReadonlyMap<string, string> {
  const first = new Map<string, string>();
  for (const { resource } of stack.once(allPods)) {
    const namespace = namespaceOf(resource);
    const known = first.get(namespace);
    if (known === undefined || resource.urn < known) first.set(namespace, resource.urn);
  }
  return first;
}

/** Who may connect to the pods of a namespace of which nothing else is said. */
export type Callers = "those who are named" | "anybody" | "unknown";

/** A NetworkPolicy turns everybody away whom none lets in: https://kubernetes.io/docs/concepts/services-networking/network-policies/ */
export function callersOf(namespace: string, stack: StackView): Callers {
  const ofAllPods = stack
    .ofKind("NetworkPolicy")
    .filter((policy) => namespaceOf(policy) === namespace)
    .map(({ props }) => props["spec"]);
  if (ofAllPods.some((spec) => isUnknown(spec) || isUnknown(recordAt(spec)["podSelector"]))) return "unknown";
  const general = ofAllPods.filter((spec) => selectsAll(recordAt(spec, "podSelector")) && isAboutIngress(spec));
  if (general.some((spec) => firstUnknown("ingress", recordAt(spec)["ingress"]) !== undefined)) return "unknown";
  const letIn = general.flatMap((spec) => recordsAt(spec, "ingress"));
  return general.length === 0 || letIn.some(isForAnybody) ? "anybody" : "those who are named";
}

const selectsAll = (selector: unknown): boolean => {
  const { matchLabels, matchExpressions } = recordAt(selector);
  return Object.keys(recordAt(matchLabels)).length + listAt(matchExpressions).length === 0;
};

const isAboutIngress = (spec: unknown): boolean => {
  const types = listAt(spec, "policyTypes");
  return types.length === 0 || types.includes("Ingress");
};

function isForAnybody(rule: Props): boolean {
  const from = recordsAt(rule, "from");
  return (
    from.length === 0 ||
    from.some(({ namespaceSelector, ipBlock }) => {
      const everywhere = namespaceSelector !== undefined && selectsAll(namespaceSelector);
      return everywhere || (textAt(ipBlock, "cidr")?.endsWith("/0") ?? false);
    })
  );
}
