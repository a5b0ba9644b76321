import {
  budget,
  controlPlaneOf,
  disksBudget,
  placedService,
  type Budget,
  type DisksBudget,
  type FleetFootprint,
  type PlacedService,
} from "@isthmus/availability";
import { below, revealedThroughout, type Workload } from "@isthmus/core";
import type { z } from "zod";
import { recordAt, serviceType, siteType, subject, textAt, type PolicyResource } from "../resource.ts";
import { notSeen, unknown, type Outcome } from "../rule.ts";
import { serviceOf, type StackView } from "../stack-view.ts";
import { firstUnknown } from "../walk.ts";
import { serviceShape, siteShape } from "./site-shape.ts";
import { workloadsOf } from "./stated-access.ts";
import { controllers, openPart, writtenWorkload } from "./written-workload.ts";

export type StatedSite = z.output<typeof siteShape>;

/** What the components of a stack say of its sites and of what runs there. */
export interface Fleet {
  readonly footprint: FleetFootprint;
  /** By the URN of its component. */
  readonly sites: ReadonlyMap<string, StatedSite>;
  /** By the URN of its component, or of the object that no footprint speaks for. What is at a site of another stack is not among them. */
  readonly services: ReadonlyMap<string, PlacedService>;
}

/** The fleet of a stack, or why it is not known. Read once. */
export const fleetOf = (stack: StackView): Fleet | Outcome => stack.once(readFleet);

export const isOutcome = (read: object): read is Outcome => "kind" in read;

/** What nodes have and what is asked of them, now and after each loss. Worked out once. */
export const budgetOf = (stack: StackView): Budget | undefined => stack.once(ofNodes);
export const disksOf = (stack: StackView): DisksBudget | undefined => stack.once(ofDisks);

const ofNodes = (stack: StackView) => worked(fleetOf(stack), budget);
const ofDisks = (stack: StackView) => worked(fleetOf(stack), disksBudget);

const worked = <T>(fleet: Fleet | Outcome, out: (...of: Parameters<typeof budget>) => T): T | undefined =>
  isOutcome(fleet) ? undefined : out(fleet.footprint.topology, fleet.footprint.services);

function readFleet(stack: StackView): Fleet | Outcome {
  const sites = readAll(stack.ofType(siteType), siteShape, ["topology", "controlPlane", "promises"]);
  if (isOutcome(sites)) return sites;
  const stated = readAll(stack.ofType(serviceType), serviceShape, ["footprint", "claims", "providers"]);
  if (isOutcome(stated)) return stated;
  const all = [...sites.values()];
  const services = new Map<string, PlacedService>();
  for (const [urn, service] of stated) {
    const at = all.find(({ site }) => site === service.site);
    if (at !== undefined) services.set(urn, placedService(service, at.topology));
  }
  const [only, ...others] = all;
  // Of several clusters nobody says here which one an object is for.
  const objects = only === undefined || others.length > 0 ? [] : notStatedObjects(stack);
  const open = objects.find((object) => openPart(object) !== undefined);
  if (open !== undefined) return unknown(`${openPart(open) ?? ""} of ${subject(open)}`);
  for (const object of objects) {
    const service = only && writtenService(stack, object, only);
    if (service !== undefined) services.set(object.urn, service);
  }
  const controlPlanes = all.map(({ topology, controlPlane, from }) =>
    controlPlaneOf(topology, below(from, "kubernetes"), controlPlane),
  );
  const notStated = [...stated.values()].flatMap(({ instance, site, footprint: { notStated: why } }) =>
    why === undefined ? [] : [{ service: `${site}/${instance}`, why }],
  );
  const running = [...services.values()].filter(({ workloads }) => workloads.length > 0);
  return {
    footprint: {
      topology: { sites: all.map(({ topology }) => topology) },
      services: [...controlPlanes, ...running],
      notStated,
    },
    sites,
    services,
  };
}

/** Objects that keep pods running which no footprint states. */
const notStatedObjects = (stack: StackView): readonly PolicyResource[] =>
  controllers.flatMap((kind) => stack.ofKind(kind)).filter((object) => statedBy(object, stack) === undefined);

/** Such an object as a service of its own. */
function writtenService(
  stack: StackView,
  resource: PolicyResource,
  { site, topology, from }: StatedSite,
): PlacedService | undefined {
  const workload = writtenIn(stack, resource, { site, nodes: topology.nodes });
  const id = `${site}/${textAt(resource.props, "metadata", "namespace") ?? "default"}/${workload?.name ?? ""}`;
  return workload && { id, site, workloads: [workload], providers: {}, from };
}

/** The pods of an object, with the volumes that its claims lead to. */
export function writtenIn(
  stack: StackView,
  resource: PolicyResource,
  at: Omit<Parameters<typeof writtenWorkload>[1], "volumes">,
): Workload | undefined {
  const volumes = [...stack.ofKind("PersistentVolumeClaim"), ...stack.ofKind("PersistentVolume")];
  return writtenWorkload(resource, { ...at, volumes });
}

/** The service whose footprint states the pods of an object: one of its workloads selects them. */
export function statedBy(resource: PolicyResource, stack: Pick<StackView, "find">): PolicyResource | undefined {
  const service = serviceOf(resource, stack);
  const labels = recordAt(resource.props, "spec", "template", "metadata", "labels");
  return workloadsOf({ labels }, service?.props).length === 0 ? undefined : service;
}

/** Every resource's facts by its URN; or why one of them cannot be read. */
function readAll<Facts>(
  resources: readonly PolicyResource[],
  shape: z.ZodType<Facts>,
  keys: readonly string[],
): ReadonlyMap<string, Facts> | Outcome {
  const read = new Map<string, Facts>();
  for (const { name, urn, props } of resources) {
    const open = keys.map((key) => firstUnknown(key, props[key])).find((path) => path !== undefined);
    if (open !== undefined) return unknown(`${open} of ${name}`);
    // Compiling a shape takes longer than reading the few resources that have it.
    const facts = shape.safeParse(revealedThroughout(props), { jitless: true });
    if (!facts.success) {
      const [issue] = facts.error.issues;
      return notSeen(`the facts of ${name} cannot be read: ${issue?.path.join(".") ?? ""}: ${issue?.message ?? ""}`);
    }
    read.set(urn, facts.data);
  }
  return read;
}
