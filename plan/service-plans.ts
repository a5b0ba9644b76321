import {
  isOpen,
  lookUp,
  referencesIn,
  type Aspect,
  claimsOf,
  type CapabilityName,
  type Claim,
  type ClaimableName,
  type Finding,
  type Footprint,
  type Generated,
  type ObjectPlan,
  type PodPlaces,
  type Privileges,
  type PublishedZones,
  type Reference,
  type ReleasePlan,
  type Offers,
  type ServiceContext,
  type ServiceTraits,
  type SetUp,
  type SiteExports,
  type SiteFacts,
  type SourcePath,
} from "@isthmus/core";
import type { ConfiguredService } from "../config/configured-service.ts";
import type { Bindings } from "./bindings.ts";
import type { ClaimFromElsewhere } from "./claims-elsewhere.ts";
import { claimedOf } from "./claimed.ts";
import { needsOf, type PlannedProvider } from "./needs.ts";
import { choicesWithoutEffect, onChosenNodes } from "./chosen-nodes.ts";
import { withFurtherValues } from "./further-values.ts";
import { priorityWithoutEffect, withPriority } from "./priorities.ts";
import { renderPods, type RenderedPods } from "./render-pods.ts";

/** A release with everything that placement says in its values. */
export interface PlacedRelease extends Omit<ReleasePlan, "pods"> {
  /** Aspects of its workloads that the chart has no value for, with the reason, by workload. */
  readonly leftToChart: Readonly<Record<string, Readonly<Partial<Record<Aspect, string>>>>>;
  readonly from: SourcePath;
}

/** An object with everything that placement says in its manifest. */
export interface PlacedObject extends Omit<ObjectPlan, "pods"> {
  /** Its pods store something: deleting it may delete that. */
  readonly holdsData: boolean;
}

/** One service instance at one site, ready to be registered: plain data. */
export interface ServicePlan {
  readonly instance: string;
  readonly service: string;
  readonly namespace: string;
  readonly footprint: Footprint;
  /** What it asks others to make for it. */
  readonly claims: readonly Claim[];
  readonly privileges: Privileges;
  readonly releases: readonly PlacedRelease[];
  readonly objects: readonly PlacedObject[];
  readonly generates: readonly Generated[];
  /** What it gives to other services of the site. */
  readonly offers: Offers;
  readonly exports: Partial<SiteExports>;
  readonly setUp?: SetUp | undefined;
  /** Where it writes names of the site. */
  readonly publishes?: PublishedZones | undefined;
  /** What people read of it, by name. */
  readonly outputs: Readonly<Record<string, Reference>>;
  readonly afterwards: readonly string[];
  /** k3s itself runs it, or installs its releases: its namespace and its pods are there before anything is registered. */
  readonly partOfK3s: boolean;
  readonly traits?: ServiceTraits;
  /** Further namespaces whose pods may connect to it, or anybody; absent: nobody said. */
  readonly admits?: readonly string[] | "anybody" | undefined;
  /** What is installed before it. */
  readonly before: readonly string[];
  /** Who provides each capability that it uses. */
  readonly providers: Readonly<Partial<Record<CapabilityName, string>>>;
  readonly from: SourcePath;
}

/** The parts of a service for which nothing is planned yet. */
export const nothingPlanned = {
  claims: [],
  privileges: {},
  releases: [],
  objects: [],
  generates: [],
  offers: {},
  exports: {},
  outputs: {},
  afterwards: [],
  partOfK3s: false,
  before: [],
  providers: {},
} as const satisfies Partial<ServicePlan>;

/** k3s has made this namespace, and its own parts run there. */
export const namespaceOfK3s = "kube-system";

/** What is registered at all: nothing is where k3s brings the whole of it. */
export const isRegistered = ({ partOfK3s, objects }: ServicePlan): boolean => !partOfK3s || objects.length > 0;

/** The services of a site. */
export interface ServicePlans {
  readonly plans: readonly ServicePlan[];
  /** Those among `plans` whose arguments were refused: they have a footprint, and nothing is rendered for them. */
  readonly refused: ReadonlySet<string>;
  readonly findings: readonly Finding[];
}

/** A site with who provides what there, and what other sites claim of it. */
export interface BoundSite {
  readonly facts: SiteFacts;
  readonly bindings: Bindings;
  readonly fromElsewhere: readonly ClaimFromElsewhere[];
}

/** Plans every service of a site, providers first. Services that lack a capability are told and left out. */
export function planServices({ facts, bindings, fromElsewhere }: BoundSite): ServicePlans {
  const planned = new Map<string, PlannedProvider>();
  const namespaces = Object.fromEntries(bindings.ordered.map(({ instance, namespace }) => [instance, namespace]));
  const refused = new Set<string>();
  const checks: Finding[] = [];
  const plans = bindings.ordered.map((configured): ServicePlan => {
    const { instance, namespace, args, files, from, service } = configured;
    const claims = [
      ...claimedOf(instance, bindings, namespaces),
      ...fromElsewhere.filter(({ provider }) => provider === instance).map(({ claim }) => claim),
    ];
    const context: ServiceContext<unknown> = {
      instance,
      namespace,
      args,
      files,
      site: facts,
      from,
      needs: needsOf({ instance, namespace, bindings }, planned),
      claimed: <Name extends ClaimableName>(name: Name) => claimsOf(name, claims),
    };
    const offers = offersOf(configured, context);
    planned.set(instance, { service, context, offers });
    const stated = { ...withoutParts(configured, context, bindings), offers };
    const checked = service.check?.(context) ?? [];
    const rendered = checked.length > 0 ? { findings: checked } : render(configured, context, stated.footprint);
    checks.push(...rendered.findings);
    if (rendered.findings.length > 0) refused.add(instance);
    return "parts" in rendered ? { ...stated, ...rendered.parts } : stated;
  });
  return { plans, refused, findings: [...bindings.findings, ...checks] };
}

/** Of a capability that needs no words the offer is empty. */
function offersOf({ service, args }: ConfiguredService, context: ServiceContext<unknown>): Offers {
  const provided = service.providing?.(args) ?? service.provides;
  return { ...Object.fromEntries(provided.map((name) => [name, {}])), ...service.offers?.(context) };
}

/** What others may still be checked against: its claims and footprint. Charts of refused arguments mean nothing. */
function withoutParts(
  configured: ConfiguredService,
  context: ServiceContext<unknown>,
  { claims, providers, before }: Bindings,
): ServicePlan {
  const { instance, namespace, from } = context;
  const { service } = configured;
  return {
    ...nothingPlanned,
    instance,
    service: service.name,
    namespace,
    footprint: withPriority(onChosenNodes(service.footprint(context), configured), configured),
    claims: lookUp(claims, instance, "instance"),
    partOfK3s: (service.broughtByK3s ?? service.installedByK3s) !== undefined,
    ...(service.traits && { traits: service.traits }),
    admits: configured.admit,
    before: lookUp(before, instance, "instance"),
    providers: lookUp(providers, instance, "instance"),
    from,
  };
}

type Rendered = Pick<
  ServicePlan,
  "privileges" | "releases" | "objects" | "generates" | "exports" | "setUp" | "publishes" | "outputs" | "afterwards"
>;

function render(
  configured: ConfiguredService,
  context: ServiceContext<unknown>,
  footprint: Footprint,
): { readonly parts: Rendered; readonly findings: readonly Finding[] } {
  const { service, from } = configured;
  const { releases, objects } = renderPods(service, context, footprint.workloads);
  const further = withFurtherValues(releases.map(toRelease(from)), configured);
  const decided = [...further.releases, ...objects.map(({ plan }) => ({ leftToChart: leftToChart(plan.pods ?? {}) }))];
  const findings = [
    ...further.findings,
    ...choicesWithoutEffect(decided, footprint, configured),
    ...priorityWithoutEffect({ releases, objects }, configured),
  ];
  const parts = {
    privileges: service.privileges?.(context) ?? {},
    releases: further.releases,
    objects: objects.map(({ plan: { pods, ...object }, manifest }) => ({
      ...object,
      manifest,
      holdsData:
        manifest.kind === "PersistentVolumeClaim" ||
        footprint.workloads.some(({ name, stores }) => stores !== undefined && name in (pods ?? {})),
    })),
    generates: service.generates?.(context) ?? [],
    exports: service.exports?.(context) ?? {},
    setUp: service.setUp?.(context),
    publishes: service.publishes?.(context),
    outputs: service.outputs?.(context) ?? {},
    afterwards: service.afterwards?.(context) ?? [],
  };
  return { parts, findings };
}

const toRelease =
  (from: SourcePath) =>
  ({ plan: { pods, ...release }, values }: RenderedPods["releases"][number]): PlacedRelease => {
    if (!referencesIn(values).every(isOpen))
      throw new Error(`${release.name}: a chart's values hold a secret or a peer's value`);
    return { ...release, values, from, leftToChart: leftToChart(pods) };
  };

function leftToChart(pods: Readonly<Record<string, PodPlaces>>): PlacedRelease["leftToChart"] {
  const reasons = (places: PodPlaces): Partial<Record<Aspect, string>> =>
    Object.fromEntries(
      Object.entries(places).flatMap(([aspect, where]) =>
        typeof where === "object" && "byChart" in where ? [[aspect, where.byChart]] : [],
      ),
    );
  return Object.fromEntries(Object.entries(pods).map(([workload, places]) => [workload, reasons(places)]));
}
