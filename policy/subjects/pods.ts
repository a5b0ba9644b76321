import { onceEach, revealedThroughout } from "@isthmus/core";
import {
  isRecord,
  kubernetesKind,
  recordAt,
  recordsAt,
  subject,
  textAt,
  type PolicyResource,
  type Props,
} from "../resource.ts";
import type { StackView } from "../stack-view.ts";
import { pathText } from "../walk.ts";

/** A container of a pod. */
export interface Container {
  /** As messages name it: `Deployment web/web: container front`. */
  readonly what: string;
  /** As exceptions name it: `container front`. */
  readonly part: string;
  /** Where it stands: `spec.template.spec.containers[0]`. */
  readonly at: string;
  /** It ends before the others start. */
  readonly isInit: boolean;
  readonly spec: Props;
  readonly pod: Pod;
}

/** Pods of one kind that an object makes. */
export interface Pod {
  /** As messages name it: `Deployment web/web`. */
  readonly what: string;
  /** Where its specification stands: `spec.template.spec`. */
  readonly at: string;
  readonly labels: Props;
  readonly annotations: Props;
  readonly spec: Props;
  readonly containers: readonly Container[];
  readonly resource: PolicyResource;
}

/** Objects that only describe or hold things: what looks like a pod in them runs nowhere. */
const runNothing = new Set(["ConfigMap", "Secret", "CustomResourceDefinition", "Namespace"]);

/** Whether a resource is an object that may run pods. */
export function mayRunPods(resource: PolicyResource): boolean {
  const kind = kubernetesKind(resource);
  return kind !== undefined && !runNothing.has(kind);
}

/** The pods that an object describes, by their form: wherever a map has containers with images, whatever the object's kind. */
export const podsIn = onceEach((resource: PolicyResource) =>
  podsBelow({ value: revealedThroughout(resource.props), keys: [], above: {} }, resource),
);

/** The pods of every object of a stack. */
export const allPods = (stack: StackView): readonly Pod[] => [...stack.all()].filter(mayRunPods).flatMap(podsIn);

interface Place {
  readonly value: unknown;
  readonly keys: readonly string[];
  /** The map that holds this one: the pod's template, with its labels. */
  readonly above: Props;
}

function podsBelow({ value, keys, above }: Place, resource: PolicyResource): readonly Pod[] {
  if (!holdsContainers(value)) return [];
  if (Array.isArray(value)) {
    return value.flatMap((item, index) =>
      podsBelow({ value: item, keys: [...keys, `[${index}]`], above: {} }, resource),
    );
  }
  if (!isRecord(value)) return [];
  if (recordsAt(value, "containers").some((container) => "image" in container)) {
    return [podOf({ value, keys, above }, resource)];
  }
  return Object.entries(value).flatMap(([key, item]) =>
    podsBelow({ value: item, keys: [...keys, key], above: value }, resource),
  );
}

const holdsContainers = (value: unknown): boolean =>
  typeof value === "object" && value !== null && ("containers" in value || Object.values(value).some(holdsContainers));

/** Where a pod's specification has containers. */
export const containerLists = ["initContainers", "containers", "ephemeralContainers"] as const;

function podOf({ value: spec, keys, above }: Place & { readonly value: Props }, resource: PolicyResource): Pod {
  const what = subject(resource);
  const at = pathText("", keys).slice(1);
  const containers: Container[] = [];
  const { labels, annotations } = recordAt(above, "metadata");
  const pod: Pod = {
    what,
    at,
    labels: recordAt(labels),
    annotations: recordAt(annotations),
    spec,
    containers,
    resource,
  };
  for (const list of containerLists) {
    recordsAt(spec, list).forEach((container, index) => {
      const part = `container ${textAt(container, "name") ?? index}`;
      const place = `${at}.${list}[${index}]`;
      containers.push({
        what: `${what}: ${part}`,
        part,
        at: place,
        isInit: list === "initContainers",
        spec: container,
        pod,
      });
    });
  }
  return pod;
}

/** What to do about an object: in its manifest, or, where a chart makes it, in the chart's values. */
export const mendedIn = ({ resource }: Pick<Pod, "resource">, fix: string): string =>
  resource.madeBy === undefined
    ? fix
    : `${fix.slice(0, -1)}, with the \`values\` of its chart; if it has none for that, accept it under \`exceptions\`.`;
