import type { z } from "zod";
import type { Alert } from "./alert.ts";
import type { Scrape } from "./scrape.ts";
import type { Dashboard } from "./dashboard.ts";
import type { Backup } from "./backup.ts";
import type { CapabilityName, ClaimableName, GrantOf, OfferOf } from "./capabilities/index.ts";
import type { ObjectStoreExport } from "./capabilities/object-store.ts";
import type { HistoryExport, MetricsExport } from "./capabilities/metrics.ts";
import type { DatabasesExport } from "./capabilities/postgres.ts";
import type { RegistryExport } from "./capabilities/registry.ts";
import type { SecretStoreExport } from "./capabilities/secrets.ts";
import type { ChartNotes } from "./chart-notes.ts";
import type { Claim, Claimed, Needs } from "./claims.ts";
import type { Finding } from "./finding.ts";
import type { GivenUp } from "./given-up.ts";
import type { Taint } from "./node.ts";
import type { ObjectPlan, ReleasePlan, SetUp } from "./plan.ts";
import type { Priority } from "./priority.ts";
import type { Privileges } from "./privilege.ts";
import type { Bytes, Cpu, Duration } from "./quantity.ts";
import type { Generated, Reference } from "./reference.ts";
import type { ServiceTraits } from "./service-traits.ts";
import type { SiteFacts } from "./site-facts.ts";
import type { SourcePath } from "./source-path.ts";
import type { WatchedPods } from "./watched-pods.ts";
import type { Admission, Workload } from "./workload.ts";

/** A folder of one node. */
export interface VolumePlace {
  readonly node: string;
  readonly path: string;
}

/** What the volumes of a StorageClass take of the nodes' disks. Who provides the class states it. */
export interface StorageClassFacts {
  readonly name: string;
  /** Copies of each volume, each on a node of its own. */
  readonly copies: number;
  /** The key of the stack files that says how many. Default: none, it is fixed. */
  readonly copiesFrom?: SourcePath | undefined;
  /** Whether copies are on distinct physical hosts for certain, and not only as far as possible. */
  readonly apartByHost: boolean;
  /** `pod`: a volume is on the node where its pod runs, and stays there. */
  readonly follows: "pod" | "nothing";
  /** Folder of each node that holds the volumes; its disk is the one mounted closest above it. */
  readonly path: string;
  /** Where they are instead, if not on every node: a node may have several disks for them. Default: at `path`, on each. */
  readonly places?: readonly VolumePlace[] | undefined;
  /** Taints of nodes that hold volumes all the same. */
  readonly tolerations: readonly Taint[];
  /** Per cent of a disk that volumes get none of. */
  readonly reservedPercent: number;
  /** How much of the rest is promised, in per cent: above 100, more than there is. */
  readonly overProvisioningPercent: number;
}

/** What is said of a site's control plane beside its nodes. */
export interface ControlPlaneFacts {
  /** What backs up etcd's data, or why nothing does. */
  readonly backup: Backup;
  /** StorageClasses that the cluster has by itself, and those of services that run nothing. */
  readonly storageClasses: readonly StorageClassFacts[];
}

/** What a service consists of, stated once; placement, budgets, order, policy, docs and availability derive from it. */
export interface Footprint {
  readonly workloads: readonly Workload[];
  /** The Pod Security level of its namespace: `privileged` only where the workloads cannot do with less. */
  readonly podSecurity: "restricted" | "baseline" | "privileged";
  /**
   * The level that its pods keep to all the same, but for the init container `but`, which sets up their network. No level of Kubernetes
   * knows exceptions: an admission policy holds the namespace to it. Default: `podSecurity` says all.
   */
  readonly heldTo?: { readonly level: "restricted" | "baseline"; readonly but: string } | undefined;
  /** StorageClasses that it makes. Default: none. */
  readonly storageClasses?: readonly StorageClassFacts[] | undefined;
  /** Other sites whose nodes its pods connect to by addresses of the stack files. Default: none. */
  readonly connectsTo?: readonly string[] | undefined;
  /** Whether its pods look names up: those of the cluster, or others by the cluster's own DNS. Default: true. */
  readonly looksNamesUp?: false | undefined;
  /** Pods beside its workloads that others connect to, such as those that some volumes bring. Default: none. */
  readonly admits?:
    readonly (Admission & { readonly name: string; readonly selector: Workload["selector"] })[] | undefined;
  /**
   * Others come to its pods by ways that are not stated, such as a route that a person wrote: nobody is turned away then, unless a person
   * says who may come. Default: whoever comes is stated.
   */
  readonly callersNotKnown?: true | undefined;
  /** Why nothing is known of what it survives and needs, although it runs something. Absent: all of that is stated. */
  readonly notStated?: string | undefined;
  /** How often it restores a snapshot of etcd as a test. Absent: it does not. */
  readonly restoresEtcdEvery?: Duration | undefined;
  /** Pods that run for a moment: when its releases are installed, changed, deleted or tested, or by schedule. Default: none. */
  readonly hooks?: readonly HookPod[] | undefined;
}

/** A pod that ends by itself: Helm runs it at a moment of a release's life, or a CronJob among the service's objects by schedule. */
export interface HookPod {
  /** Of the Job, Pod or CronJob. */
  readonly name: string;
  readonly controller: "Job" | "Pod" | "CronJob";
  /** Of all its containers together, as they are asked for. */
  readonly requests: { readonly memory: Bytes; readonly cpu: Cpu };
}

/** Files that a service reads. */
export interface FilesToRead {
  /** Of the argument that names them. */
  readonly key: string;
  /** From the folder of the stack files: a file, or a folder whose files are read. */
  readonly path: string;
  /** `files`: as they are. `kustomize`: what Kustomize builds of the folder. */
  readonly as: "files" | "kustomize";
}

/** One instance of a service at one site, as it stands in the stack files. */
export interface ClaimContext<Args> {
  readonly instance: string;
  readonly namespace: string;
  readonly args: Args;
  readonly site: SiteFacts;
  /** Texts of the files that it reads, by their paths. */
  readonly files: Readonly<Record<string, string>>;
  /** Where its arguments stand in the stack files. */
  readonly from: SourcePath;
}

/** The same with what it has of others, and what others want of it. */
export interface ServiceContext<Args> extends ClaimContext<Args> {
  readonly needs: Needs;
  /** What others claim of a capability that it provides. */
  readonly claimed: <Name extends ClaimableName>(name: Name) => readonly Claimed<Name>[];
}

/** What other sites read of this one; each part comes from the service that offers it. Leaves may be references. */
export interface SiteExports {
  readonly secretStore: SecretStoreExport;
  readonly objectStore: ObjectStoreExport;
  readonly metrics: MetricsExport;
  readonly registry: RegistryExport;
  readonly history: HistoryExport;
  readonly databases: DatabasesExport;
}

/** DNS zones that a service writes the site's names into. */
export interface PublishedZones {
  readonly zones: readonly string[];
  /** Where public routes are reached from the internet: addresses, or one name. Default: at their ingress. */
  readonly leadsTo?: readonly string[] | undefined;
}

/** What a provider says of capabilities. */
export type Offers = { readonly [Name in CapabilityName]?: OfferOf<Name> };

/** What a provider answers to a claim, by capability. Absent for one: whoever claims it gets what is offered. */
export type Grants = { readonly [Name in ClaimableName]?: (claim: Claimed<Name>) => GrantOf<Name> };

/**
 * A platform service. Everything but its registration is a pure function of its arguments and the site; functions are
 * called in the order in which they stand here.
 */
export interface Service<Args = unknown> {
  readonly name: string;
  /** One sentence for docs and reports. */
  readonly summary: string;
  /** That its makers have given it up; preview and its page tell. Absent: they have not. */
  readonly givenUp?: GivenUp;
  /** Of all its workloads, unless a stack file chooses another. Default: normal. */
  readonly priority?: Priority;
  readonly schema: z.ZodType<Args>;
  /**
   * k3s itself runs it: it is there without standing in a stack file, unless `kubernetes.disable` has `disabledBy`, or
   * `kubernetes` has a setting of `notWith`. Absent: it is there where a person adds it.
   */
  readonly broughtByK3s?: {
    /** It is left as k3s has it, and provides nothing, unless a stack file names it. */
    readonly optIn?: true;
    readonly disabledBy?: string;
    readonly notWith?: { readonly flannel: "none" };
  };
  /**
   * k3s installs its charts before any node is Ready, as a CNI needs it; it has no objects. `namespace`: its default one.
   * Absent: Pulumi installs them once the cluster stands.
   */
  readonly installedByK3s?: { readonly namespace?: string };
  /** Default: none. */
  readonly traits?: ServiceTraits | undefined;
  /** What it reads beside the stack files. Default: nothing. */
  reads?(args: Args): readonly FilesToRead[];
  /** Capabilities that it cannot do without, beside those that it claims something of. */
  requires(args: Args): readonly CapabilityName[];
  /** Capabilities that it uses where somebody provides them. */
  wants?(args: Args): readonly CapabilityName[];
  /** What it asks others to make for it. */
  claims?(context: ClaimContext<Args>): readonly Claim[];
  /**
   * What it asks of others in turn, because of what was claimed of it: a role at the store of secrets for each who reads there through it. Only
   * of capabilities that it requires.
   */
  passesOn?(claimed: readonly Claimed[]): readonly Claim[];
  /** What it can provide. */
  readonly provides: readonly CapabilityName[];
  /** What of that nobody is advised to take from it, as others serve better. Default: nothing. */
  readonly notAdvised?: readonly CapabilityName[];
  /** What of that it provides with these arguments. Default: all. */
  providing?(args: Args): readonly CapabilityName[];
  /** Rules that go beyond the schema's shapes, on its own arguments and on what others claim of it. */
  check?(context: ServiceContext<Args>): readonly Finding[];
  /** What it says of each capability that it provides. Default: nothing. */
  offers?(context: ServiceContext<Args>): Offers;
  grants?(context: ServiceContext<Args>): Grants;
  /** Where it writes names of the site; the plan hands it those that are there. Default: nowhere. */
  publishes?(context: ServiceContext<Args>): PublishedZones;
  footprint(context: ServiceContext<Args>): Footprint;
  generates?(context: ServiceContext<Args>): readonly Generated[];
  /** What of its charts and objects goes beyond ordinary work, with the reasons. Absent: nothing. */
  privileges?(context: ServiceContext<Args>): Privileges;
  /** What a person is told of it where somebody measures: rules over what the site is measured by. Default: nothing. */
  alerts?(context: Pick<ClaimContext<Args>, "instance" | "namespace" | "args">): readonly Alert[];
  scrape?(context: Pick<ClaimContext<Args>, "instance" | "namespace" | "args">): Scrape;
  /** What people may look at of it where somebody measures, of all its instances. Absent: nothing. */
  readonly dashboard?: Dashboard;
  /** Its pods. Without `alerts` it gets the general alert on them, and without a `dashboard` the general one. */
  watched?(context: Pick<ClaimContext<Args>, "instance" | "namespace">): WatchedPods;
  /** What is known of its charts beyond what they render. Default: nothing. */
  readonly chartNotes?: ChartNotes;
  charts(context: ServiceContext<Args>): readonly ReleasePlan[];
  objects(context: ServiceContext<Args>): readonly ObjectPlan[];
  exports?(context: ServiceContext<Args>): Partial<SiteExports>;
  /** What is done inside of it after it was installed, such as initialising it. Absent: nothing. */
  setUp?(context: ServiceContext<Args>): SetUp | undefined;
  /** What people read of it, by its own name: `pulumi stack output NAME`. Leaves may be references that anybody may see. */
  outputs?(context: ServiceContext<Args>): Readonly<Record<string, Reference>>;
  /** What a person has to do once after the first `up`, such as initialising Vault; shown by preview and docs. */
  afterwards?(context: ServiceContext<Args>): readonly string[];
}

/** Keeps the type of a service's arguments while it is written down, and hides it where services are handled alike. */
export function defineService<Args>(service: Service<Args>): Service {
  return service;
}
