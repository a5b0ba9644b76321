import type { Fleet } from "../config/fleet-schema.ts";
import { hostOf } from "./dns-ports.ts";

type SharedNames = Fleet["names"];

/** The sites that a shared name leads to. */
export const leadersOf = (shared: NonNullable<SharedNames>[string]): readonly string[] =>
  "follows" in shared ? [shared.follows] : shared.lists;

/** Whether several sites may have a name: which of them it leads to stands in `names` of the fleet. */
export const isShared = (name: string, names: SharedNames): boolean =>
  names !== undefined && Object.hasOwn(names, name);

/** What `names` of the fleet says of a record's host, if anything. */
export function sharedAs(record: { readonly name: string }, names: SharedNames) {
  const host = hostOf(record);
  return isShared(host, names) ? names?.[host] : undefined;
}

/** What of a site's records is true in the whole fleet: without names that lead to other sites. */
export function leadingTo<Each extends { readonly name: string }>(
  site: string,
  names: SharedNames,
  records: readonly Each[],
): Each[] {
  return records.filter((record) => {
    const shared = sharedAs(record, names);
    return shared === undefined || leadersOf(shared).includes(site);
  });
}
