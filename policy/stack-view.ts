import { isUnknown, type SourcePath } from "@isthmus/core";
import { kubernetesKind, serviceType, textAt, type PolicyResource } from "./resource.ts";

/** What nobody but a person can say of a stack. */
interface Said {
  /** Ingress classes that the internet reaches. */
  readonly publicClasses: readonly string[];
}

/** All resources of a stack, for rules that look beyond one of them. */
export interface StackView extends Said {
  readonly all: () => Iterable<PolicyResource>;
  readonly find: (urn: string) => PolicyResource | undefined;
  readonly ofType: (type: string) => readonly PolicyResource[];
  /** Kubernetes objects of a kind. */
  readonly ofKind: (kind: string) => readonly PolicyResource[];
  /** What `compute` finds in this stack, computed once: for facts that many resources are checked against. */
  readonly once: <T>(compute: (stack: StackView) => T) => T;
}

/** A view of resources by URN. It is read when asked, so the map may still grow before the first question by type or kind. */
export function viewOf(
  byUrn: ReadonlyMap<string, PolicyResource>,
  { publicClasses }: Said = { publicClasses: [] },
): StackView {
  const computed = new Map<unknown, unknown>();
  const once = <T>(key: unknown, compute: () => T): T => {
    if (!computed.has(key)) computed.set(key, compute());
    return computed.get(key) as T;
  };
  const byType = () => once("types", () => groupBy(byUrn.values(), (resource) => resource.type));
  const byKind = () => once("kinds", () => groupBy(byUrn.values(), kubernetesKind));
  const view: StackView = {
    publicClasses,
    all: () => byUrn.values(),
    find: (urn) => byUrn.get(urn),
    ofType: (type) => byType().get(type) ?? [],
    ofKind: (kind) => byKind().get(kind) ?? [],
    once: (compute) => once(compute, () => compute(view)),
  };
  return view;
}

/** `Map.groupBy`, which Node.js 20 does not have. */
export function groupBy<Each, Key>(all: Iterable<Each>, keyOf: (each: Each) => Key): ReadonlyMap<Key, readonly Each[]> {
  const groups = new Map<Key, Each[]>();
  for (const each of all) {
    const group = groups.get(keyOf(each));
    if (group === undefined) groups.set(keyOf(each), [each]);
    else group.push(each);
  }
  return groups;
}

/** The service that a resource belongs to: its nearest parent that is one. */
export function serviceOf(resource: PolicyResource, stack: Pick<StackView, "find">): PolicyResource | undefined {
  return [...lineOf(resource, stack)].find(({ type }) => type === serviceType);
}

/** A resource and its parents, from the inside out; one that comes again ends it. */
function* lineOf(resource: PolicyResource, stack: Pick<StackView, "find">): Generator<PolicyResource> {
  const seen = new Set<string>();
  for (let at: PolicyResource | undefined = resource; at !== undefined && !seen.has(at.urn);) {
    seen.add(at.urn);
    yield at;
    at = at.parent === undefined ? undefined : stack.find(at.parent);
  }
}

/** Where in the stack files a resource comes from: as it states itself, or as its nearest parent does that states it. */
export function sourceOf(resource: PolicyResource, stack: Pick<StackView, "find">): SourcePath | undefined {
  for (const { props } of lineOf(resource, stack)) {
    const from = sourcePath(textAt(props, "from"));
    if (from !== undefined) return from;
  }
  return undefined;
}

/** `text` as a place in the stack files, if it is one. */
export function sourcePath(text: string | undefined): SourcePath | undefined {
  return text?.includes("#") === true && !isUnknown(text) ? (text as SourcePath) : undefined;
}
