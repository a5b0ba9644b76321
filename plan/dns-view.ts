import type { SiteModel } from "../config/load.ts";
import { isLocalTo } from "../config/reused-ranges.ts";
import type { DnsRecord } from "./dns-record.ts";
import type { FleetPlan } from "./plans.ts";

interface Named {
  readonly name: string;
  readonly type: string;
  readonly value: string;
}

/** The records of one site. */
export interface SiteRecords<Record extends Named> {
  readonly name: string;
  readonly records: readonly Record[];
}

export const recordsBySite = ({ sites }: FleetPlan): readonly SiteRecords<DnsRecord>[] =>
  sites.map(({ facts, dnsRecords }) => ({ name: facts.name, records: dnsRecords }));

type Viewer = Pick<SiteModel, "name" | "networks">;

/** Records of another site that would lead to a wrong machine at this one: it has a network with the same range. */
function misleadingAt<Record extends Named>(site: Viewer, records: readonly Record[]): readonly Record[] {
  const isLocal = isLocalTo(site);
  const addresses = records.filter(({ type, value }) => type !== "SRV" && isLocal(value));
  const hosts = new Set(addresses.map(({ name }) => name));
  const ports = records.filter(({ type, value }) => type === "SRV" && hosts.has(value.split(" ").at(-1) ?? ""));
  return [...addresses, ...ports];
}

/** The fleet's records as they are answered at one site. */
export function viewFrom<Record extends Named>(site: Viewer, sites: readonly SiteRecords<Record>[]): readonly Record[] {
  return sites.flatMap(({ name, records }) => {
    const hidden = new Set(name === site.name ? [] : misleadingAt(site, records));
    return records.filter((record) => !hidden.has(record));
  });
}
