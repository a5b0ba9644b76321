import { isUnknown, revealed } from "@isthmus/core";
import {
  isRecord,
  listAt,
  recordAt,
  serviceType,
  siteType,
  subject,
  textAt,
  type PolicyResource,
  type Props,
} from "./resource.ts";
import {
  defineRule,
  notApplicable,
  pass,
  unknown,
  type Outcome,
  type Rule,
  type RuleContext,
  type RuleDefinition,
} from "./rule.ts";
import { firstUnknown } from "./walk.ts";

/** Data that a service or a cluster keeps, as it is stated. */
export interface StatedStore {
  /** As messages name who keeps it: `shop/orders`. */
  readonly name: string;
  readonly what: string;
  /** Absent where nothing is said of one. */
  readonly backup: Props | undefined;
  readonly resource: PolicyResource;
}

/** A rule about each store of each footprint, and about etcd's data, as far as they are known. */
export function storeRule<Settings = unknown>({
  check,
  ...facts
}: Omit<RuleDefinition<Settings>, "objectsOnly" | "applies" | "check"> & {
  readonly check: (store: StatedStore, context: RuleContext<Settings>) => readonly Outcome[];
}): Rule {
  return defineRule<Settings>({
    ...facts,
    applies: ({ type, props }) => type === serviceType || (type === siteType && "controlPlane" in props),
    check: (resource, context) => {
      const found = storesOf(resource);
      const outcomes = found.flatMap((store): readonly Outcome[] => {
        if ("kind" in store) return [store];
        const open = firstUnknown("backup", store.backup);
        if (open !== undefined) return [unknown(`${open} of ${store.name}`)];
        const said = check(store, context).map((one) => (one.kind === "fail" ? { part: store.what, ...one } : one));
        return said.length === 0 ? [pass] : said;
      });
      return outcomes.length === 0 ? [notApplicable(`${subject(resource)} stores nothing`)] : outcomes;
    },
  });
}

type Found = readonly (StatedStore | Outcome)[];

/** What a service or a cluster keeps, as far as it is known. */
export const storesOf = (resource: PolicyResource): Found =>
  resource.type === siteType ? ofCluster(resource) : ofService(resource);

function ofCluster(resource: PolicyResource): Found {
  const { controlPlane } = resource.props;
  if (isUnknown(controlPlane)) return [unknown("controlPlane")];
  return [storeOf(resource, `${resource.name}/kubernetes`, { what: "the cluster's state", ...recordAt(controlPlane) })];
}

function ofService(resource: PolicyResource): Found {
  const footprint = revealed(resource.props["footprint"]);
  const workloads = revealed(recordAt(footprint)["workloads"]);
  if (isUnknown(footprint) || isUnknown(workloads)) return [unknown("footprint.workloads")];
  const instance = textAt(resource.props, "instance") ?? resource.name;
  return listAt(workloads).flatMap((workload): Found => {
    if (isUnknown(workload)) return [unknown(`a workload of ${instance}`)];
    const name = `${instance}/${textAt(workload, "name") ?? "?"}`;
    const also = revealed(isRecord(workload) ? workload["storesAlso"] : undefined);
    if (isUnknown(also)) return [unknown(`what ${name} stores`)];
    const stores = [isRecord(workload) ? workload["stores"] : undefined, ...listAt(also)].map(revealed);
    return stores.flatMap((store): Found => {
      if (isUnknown(store)) return [unknown(`what ${name} stores`)];
      return isRecord(store) ? [storeOf(resource, name, store)] : [];
    });
  });
}

function storeOf(resource: PolicyResource, name: string, store: Props): StatedStore | Outcome {
  const backup = revealed(store["backup"]);
  if (isUnknown(backup)) return unknown(`the backup of ${name}`);
  return { name, what: textAt(store, "what") ?? "data", backup: isRecord(backup) ? backup : undefined, resource };
}
