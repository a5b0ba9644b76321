import { createHash } from "node:crypto";
import { ServiceInstance } from "@isthmus/core/components";
import { datedPaths, getAt, peerValuesNeeded, sitesNeeded, type ServerScript } from "@isthmus/core";
import { ChartRelease, type ChartMirror } from "@isthmus/helm/components";
import type { K3sCluster, Preparing } from "@isthmus/k3s/components";
import { detached } from "@isthmus/remote";
import type { Namespace } from "@pulumi/kubernetes/core/v1/namespace.js";
import type { Provider } from "@pulumi/kubernetes/provider.js";
import * as pulumi from "@pulumi/pulumi";
import { isRegistered, type PlacedObject, type PlacedRelease, type ServicePlan } from "../../plan/service-plans.ts";
import { serviceArgs } from "../component-args.ts";
import { declaredManifest } from "../declared.ts";
import { kubernetesObject, type ObjectArgs } from "../objects.ts";
import { registeredAs } from "../registered-as.ts";
import { resolve, type Values } from "../resolve.ts";
import { Waits } from "../waits.ts";
import { buildNamespaces } from "./namespaces.ts";
import { buildPriorityClasses } from "./priorities.ts";
import { setUpServices } from "./set-up.ts";

export interface ServicesArgs {
  readonly site: string;
  readonly services: readonly ServicePlan[];
  readonly values: Values;
  /** The sites whose values are known. */
  readonly linked: ReadonlySet<string>;
  readonly provider: Provider;
  /** Nothing is installed before all its nodes have joined: until then pods would wait, and releases time out. */
  readonly cluster: Pick<K3sCluster, "complete" | "webhookAnswers" | "prepares" | "setsUp">;
  readonly parent: pulumi.Resource;
  readonly mirror: ChartMirror | undefined;
}

/** What is there of services once they are registered. */
export interface BuiltServices {
  /** Keys that were made inside of them, by instance. */
  readonly keys: Readonly<Record<string, pulumi.Output<string>>>;
  /** What their objects were made with, for outputs. */
  readonly made: Values["made"];
}

/** Registers all services of a site, providers before those that use them. Parts that wait for another site are left out. */
export function buildServices(args: ServicesArgs): BuiltServices {
  const components = new Map<string, ServiceInstance>();
  const services = args.services.filter(isRegistered);
  for (const plan of services) components.set(plan.instance, serviceComponent(plan, args));
  const classes = buildPriorityClasses(services, { ...args, after: args.cluster.complete });
  // All namespaces first: an ingress has objects in those of the services behind it.
  const namespaces = buildNamespaces(services, { components, after: classes });
  const items = new Map<string, Items>();
  const waits = new Waits<pulumi.Resource>();
  for (const plan of services)
    items.set(plan.instance, buildItems(plan, { ...args, components, namespaces, items, waits }));
  const after = [...items.values()].flatMap((made) => [...made.values()]);
  const keys = setUpServices(services, { ...args, components, namespaces, after });
  return { keys, made: ({ by, id }, at) => madeAt(items.get(by)?.get(`object/${id}`), at) };
}

/** Of one instance, by `release/NAME` and `object/ID`. */
type Items = ReadonlyMap<string, pulumi.Resource>;

/** Objects have their manifest's keys as outputs, such as `spec`. */
function madeAt(object: pulumi.Resource | undefined, path: string): pulumi.Output<unknown> | undefined {
  const [first = "", ...below] = path.split(".");
  const part: unknown = object === undefined ? undefined : Reflect.get(object, first);
  if (part === undefined) return undefined;
  return (pulumi.output(part) as pulumi.Output<unknown>).apply((value) => getAt(value, below.join(".")));
}

/** For an item of the same service. An object that it waits for anyway needs no further edge (see {@link Waits}). */
const madeBefore =
  (made: Items, awaited: ReadonlySet<pulumi.Resource>): Values["made"] =>
  ({ id }, at) => {
    const object = made.get(`object/${id}`);
    const value = madeAt(object, at);
    return value !== undefined && object !== undefined && awaited.has(object) ? detached(value) : value;
  };

interface Around extends ServicesArgs {
  readonly components: ReadonlyMap<string, ServiceInstance>;
  readonly namespaces: ReadonlyMap<string, Namespace>;
  /** What the services before this one consist of. */
  readonly items: ReadonlyMap<string, Items>;
  readonly waits: Waits<pulumi.Resource>;
}

const oneOrNone = <T>(value: T | undefined): T[] => (value === undefined ? [] : [value]);

const itemsBefore = ({ before }: ServicePlan, { items }: Around): pulumi.Resource[] =>
  before.flatMap((name) => [...(items.get(name)?.values() ?? [])]);

/** Waits for nothing: an ingress has objects in the namespace of a service that comes after it. Items wait instead. */
function serviceComponent(plan: ServicePlan, { site, parent, provider }: ServicesArgs): ServiceInstance {
  return new ServiceInstance(plan.instance, serviceArgs(plan, site), { parent, provider });
}

/**
 * The linked sites whose outputs hold all that an object needs of them, and all that those before it do. One that was brought up before it
 * offered that counts as not linked yet: without its address, backups would be sent to whatever the client's default is.
 */
export function linkedFor(
  object: PlacedObject,
  { objects }: Pick<ServicePlan, "objects">,
  { linked, values }: Pick<ServicesArgs, "linked"> & { readonly values: Pick<Values, "peer"> },
): ReadonlySet<string> {
  const lacking = [object, ...objectsBefore(object, objects)]
    .flatMap(({ manifest }) => peerValuesNeeded(manifest))
    .filter(({ $peer, output }) => values.peer($peer, output) === undefined)
    .map(({ $peer }) => $peer);
  return new Set([...linked].filter((site) => !lacking.includes(site)));
}

function objectsBefore({ after = [] }: PlacedObject, objects: readonly PlacedObject[]): PlacedObject[] {
  const before = objects.filter(({ id }) => after.includes(`object/${id}`));
  return before.flatMap((one) => [one, ...objectsBefore(one, objects)]);
}

/**
 * Items of one service in the order that their `after` gives. Where others wait for the service, each also waits for the one before: side by side, everything
 * that waits for all of them would have as many ways through the dependencies as there are items, times those of each service before (see {@link Waits}).
 */
function buildItems(plan: ServicePlan, around: Around): Items {
  const parent = around.components.get(plan.instance);
  const made = new Map<string, pulumi.Resource>();
  const isWaitedFor = around.services.some(({ before }) => before.includes(plan.instance));
  const items = inOrder(plan);
  const behind = queues(items);
  for (const item of items) {
    const alsoIn = item.kind === "release" ? (item.plan.alsoIn ?? []) : [];
    const namespace = item.kind === "release" ? item.plan.namespace : item.plan.manifest.metadata.namespace;
    const dependsOn = around.waits.withoutImplied([
      ...[namespace ?? plan.namespace, ...alsoIn].flatMap((name) => oneOrNone(around.namespaces.get(name))),
      ...itemsBefore(plan, around),
      ...[...(item.plan.after ?? []), ...(behind.get(item.id) ?? [])].flatMap((name) => made.get(name) ?? []),
      ...(isWaitedFor ? [...made.values()].slice(-1) : []),
    ]);
    const options = { ...(parent && { parent }), dependsOn };
    const add = (resource: pulumi.Resource): void => {
      made.set(item.id, resource);
      around.waits.add(resource, dependsOn);
    };
    if (item.kind === "release") {
      const release = new ChartRelease(
        `${plan.instance}-${item.plan.name}`,
        {
          plan: { ...item.plan, values: resolve(item.plan.values, around.values) as PlacedRelease["values"] },
          mirror: around.mirror,
        },
        options,
      );
      add(release);
      if (item.plan.webhook !== undefined) made.set(item.id, answering(item.plan, { ...around, release, parent }));
      if (item.plan.prepare !== undefined) {
        const after = made.get(item.id) ?? release;
        made.set(item.id, prepared(item.plan.name, item.plan.prepare, { ...around, after, parent }));
      }
    } else {
      const values = { ...around.values, made: madeBefore(made, around.waits.allOf(dependsOn)) };
      const manifest = manifestOf(item.plan, plan, { ...around, values });
      if (manifest === undefined) continue;
      const protect = item.plan.holdsData;
      const { name, ...identity } = identityOf(item.plan, { plan, around });
      const ignoreChanges = datedPaths(item.plan.manifest);
      add(kubernetesObject(name, manifest, { ...options, ...identity, protect, ignoreChanges }));
    }
  }
  return made;
}

/** With its references resolved; `undefined` where it waits for another site. */
function manifestOf(object: PlacedObject, plan: ServicePlan, around: Around): ObjectArgs | undefined {
  const linked = linkedFor(object, plan, around);
  if (!sitesNeeded(object.manifest).every((site) => linked.has(site))) return undefined;
  const peer: Values["peer"] = (site, output) => (linked.has(site) ? around.values.peer(site, output) : undefined);
  return resolve(declaredManifest(object), { ...around.values, peer }) as ObjectArgs;
}

/** What Pulumi knows an object by. Former releases made those that serve a claim resources of the provider, whichever that was. */
function identityOf(
  object: PlacedObject,
  { plan, around }: { plan: ServicePlan; around: Around },
): { readonly name: string } & Pick<pulumi.CustomResourceOptions, "parent" | "aliases"> {
  const { owner, name } = registeredAs(plan, object);
  const parent = around.components.get(owner);
  if (parent === undefined || owner === plan.instance) return { name };
  const providers = around.services.filter(({ service }) => service === plan.service);
  const aliases = providers.flatMap(({ instance }) =>
    oneOrNone(around.components.get(instance)).map((provider) => ({ name: `${instance}-${name}`, parent: provider })),
  );
  return { name, parent, aliases };
}

/** What comes after a release with an admission webhook comes after this: a release that is ready is not a webhook that answers. */
function answering(
  plan: PlacedRelease,
  {
    release,
    parent,
    cluster,
    waits,
    namespaces,
  }: Pick<Around, "cluster" | "waits" | "namespaces"> & { release: ChartRelease; parent: pulumi.Resource | undefined },
): pulumi.Resource {
  const { name, namespace, webhook: probe, chart, values } = plan;
  if (probe === undefined) throw new Error(`${name} has no webhook to ask`);
  const declared = createHash("sha256")
    .update(JSON.stringify([chart, values]))
    .digest("hex")
    .slice(0, 12);
  const asked = cluster.webhookAnswers({
    release: name,
    namespace,
    probe,
    // A cluster that was lost and is built again has the same releases at their first revision, in other namespaces.
    rerunOn: pulumi.interpolate`${declared} ${release.status.revision} ${namespaces.get(namespace)?.metadata.uid ?? ""}`,
    after: release,
    parent,
  });
  waits.add(asked, [release]);
  return asked;
}

/** What a server does for a release comes before all that comes after the release. */
function prepared(
  release: string,
  plan: ServerScript,
  { after, parent, cluster, waits }: Pick<Around, "cluster" | "waits"> & Omit<Preparing, "release" | "plan">,
): pulumi.Resource {
  const done = cluster.prepares({ release, plan, after, parent });
  waits.add(done, [after]);
  return done;
}

/** Whoever waits for several items has them one after the other: side by side, each would be a way of its own (see {@link Waits}). */
function queues(items: readonly Item[]): ReadonlyMap<string, readonly string[]> {
  const behind = new Map<string, readonly string[]>();
  for (const { plan } of items) {
    const queue = items.map(({ id }) => id).filter((id) => plan.after?.includes(id));
    queue.forEach((id, index) => behind.set(id, [...(behind.get(id) ?? []), ...queue.slice(0, index).slice(-1)]));
  }
  return behind;
}

type Item =
  | { readonly kind: "release"; readonly id: string; readonly plan: PlacedRelease }
  | { readonly kind: "object"; readonly id: string; readonly plan: PlacedObject };

/** Releases and objects in an order in which each comes after those that it names. An unknown name is a bug. */
export function inOrder(plan: Pick<ServicePlan, "instance" | "releases" | "objects">): Item[] {
  let waiting: Item[] = [
    ...plan.releases.map((release): Item => ({ kind: "release", id: `release/${release.name}`, plan: release })),
    ...plan.objects.map((object): Item => ({ kind: "object", id: `object/${object.id}`, plan: object })),
  ];
  const ordered: Item[] = [];
  while (waiting.length > 0) {
    const done = new Set(ordered.map((item) => item.id));
    const ready = waiting.filter((item) => (item.plan.after ?? []).every((name) => done.has(name)));
    if (ready.length === 0)
      throw new Error(
        `${plan.instance}: ${waiting.map((item) => item.id).join(", ")} wait for one another or for nothing`,
      );
    ordered.push(...ready);
    waiting = waiting.filter((item) => !ready.includes(item));
  }
  return ordered;
}
