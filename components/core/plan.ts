import type { Duration } from "./quantity.ts";
import type { Reference } from "./reference.ts";
import type { SourcePath } from "./source-path.ts";

/** A chart, exactly: from `@isthmus/helm`'s pins. */
export interface ChartPin {
  readonly name: string;
  readonly version: string;
  /** Versions of Kubernetes that it supports, from its Chart.yaml. Absent: any. */
  readonly kubeVersion?: string;
  /** A repository URL (`https://…`) with the chart's name, or a whole OCI reference (`oci://…`). */
  readonly repository: string;
}

/** What placement says of a workload's pods. */
export type Aspect =
  | "replicas"
  | "requests"
  | "limits"
  | "affinity"
  | "tolerations"
  | "storageSize"
  | "storageClass"
  | "rollout"
  | "priority";

/**
 * Where in a chart's values, or in an object, an aspect of a workload stands: a dotted path; a path with a conversion,
 * where the chart wants another shape; or the reason why the chart decides it by itself.
 */
export type AspectPlace =
  string | { readonly at: string; readonly as: (value: unknown) => unknown } | { readonly byChart: string };

/** The place of every aspect of a workload. An aspect without a place is refused when the plan is made. */
export type PodPlaces = Readonly<Partial<Record<Aspect, AspectPlace>>>;

/** Plain data as YAML can hold it, with references as leaves. */
export type Values = Readonly<Record<string, unknown>>;

/**
 * What an admission webhook is asked before the objects that it looks at are made. It says no, so that its silence is never
 * taken for consent: one that is not registered yet, or that may be ignored, lets everything pass.
 */
export interface WebhookProbe {
  /** An object that passes every other check, and that this webhook refuses. It is never created. */
  readonly refused: Manifest;
  /** Words of the refusal that occur in no other message. */
  readonly because: string;
}

/** A Helm release. */
export interface ReleasePlan {
  /** Name of the release, unique at the site. */
  readonly name: string;
  readonly namespace: string;
  readonly chart: ChartPin;
  /** Values beside those that placement sets. References are refused here: a chart gets names of Secrets. */
  readonly values: Values;
  /** For each workload of the footprint that this chart runs: where its aspects stand in the values. */
  readonly pods: Readonly<Record<string, PodPlaces>>;
  /** Images that its operator starts, and that nothing of the chart names. Default: none. */
  readonly starts?: readonly string[] | undefined;
  /** Why `up` does not wait for its pods, where it cannot: such as a Vault that a person unseals. */
  readonly doesNotWait?: string | undefined;
  readonly timeout: Duration;
  /** Other namespaces that it has objects in: they come before. */
  readonly alsoIn?: readonly string[] | undefined;
  /** How to check that its admission webhook answers. Absent: it has none that could block an object. */
  readonly webhook?: WebhookProbe | undefined;
  /**
   * What a server does once that answers, over SSH, before anything else that comes after the release: again when it is told something
   * else, and for another machine. Default: nothing.
   */
  readonly prepare?: ServerScript | undefined;
  /** Releases (`release/<name>`) and objects (`object/<id>`) of the same service that come before. */
  readonly after?: readonly string[] | undefined;
}

export interface ServerScript {
  /** It may be killed at any point, and run again. It comes after what scripts of k3s share. */
  readonly script: { readonly name: string; readonly text: string };
  /** By the names of the script's variables. Nothing secret. */
  readonly parameters: Readonly<Record<string, string | number | boolean | readonly string[]>>;
}

/**
 * What a server of the cluster does once everything of the site is there, over SSH, and again when it is told something else. What it
 * prints are keys: the stack keeps each line that was ever printed, as a secret.
 */
export interface SetUp extends ServerScript {
  /** Fingerprints of what it reads in the cluster: once one is another, it is done again. Default: none. */
  readonly again?: readonly Reference[] | undefined;
}

export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly labels?: Readonly<Record<string, string>>;
    /** Values may be references: the object then waits for what they stand for. */
    readonly annotations?: Readonly<Record<string, string | Reference>>;
  };
  readonly [key: string]: unknown;
}

/** A Kubernetes object of our own: a custom resource, a Secret, a ConfigMap, a Service. */
export interface ObjectPlan {
  /** Unique in the service instance; names the resource. */
  readonly id: string;
  readonly manifest: Manifest;
  readonly pods?: Readonly<Record<string, PodPlaces>> | undefined;
  /** Why `up` does not wait for its pods, where it cannot. Absent: it waits. */
  readonly doesNotWait?: string | undefined;
  readonly after?: readonly string[] | undefined;
  /** The variable of its first container that gets the whole fleet's names, as the lines of a hosts file. Absent: none does. */
  readonly namesIn?: string | undefined;
  /** The instance whose claim it serves. It is that one's resource, and so stays the same object when another instance grants the claim; `id` is unique at the site then. */
  readonly claimedBy?: string | undefined;
  /** The backup that it begins with. It counts when the object is made, and never for one that is there. Absent: it begins empty. */
  readonly beginsWith?: BeginsWith | undefined;
  readonly from: SourcePath;
}

/** A backup that something is made from. */
export interface BeginsWith {
  /** Where it is in the store of backups. */
  readonly archive: string;
  /** The point in time, in ISO 8601. Absent: the last one that is there. */
  readonly until?: string | undefined;
  /** Where a person asks for it. */
  readonly from: SourcePath;
}
