import { readFileSync } from "node:fs";
import { isReusedIn } from "../../../config/reused-ranges.ts";
import { recordsBySite, viewFrom } from "../../../plan/dns-view.ts";
import type { FleetPlan } from "../../../plan/plans.ts";
import { fleetOrRefuse } from "../../../plan/stack-files.ts";
import { exitCode, UsageError, type ExitCode } from "../../lib/command-line.ts";
import { renderDns, type DnsFormat } from "../../lib/dns/formats.ts";
import { namesOfStacks, type RunningNames } from "../../lib/dns/of-stacks.ts";
import { addressRecords, isIn, reverseZones, type PlainRecord } from "../../lib/dns/records.ts";
import { serialOf } from "../../lib/dns/serial.ts";

interface Options {
  readonly config: string;
  readonly format: DnsFormat;
  readonly from: "files" | "stacks";
  readonly site: string | undefined;
  readonly zone: string | undefined;
  readonly before: string | undefined;
}

/** Of all sites: the zone is the fleet's, and a name server answers from one file of it. */
export async function dns({ config, format, from, site, zone, before }: Options): Promise<ExitCode> {
  if (format !== "zone" && (zone ?? before) !== undefined)
    throw new UsageError(`${zone === undefined ? "--before" : "--zone"} is for \`--format zone\` alone.`);
  const former = before === undefined ? undefined : formerZone(before);
  const fleet = fleetOrRefuse(config);
  const { sites, notes } =
    from === "stacks" ? await namesOfStacks(config, fleet) : { sites: recordsBySite(fleet), notes: [] };
  const records = answeredAt(site, fleet, sites);
  const { domain } = fleet.model.fleet;
  if (zone !== undefined) checkZone(zone, domain, records);
  process.stdout.write(renderDns(format, records, { domain, zone, before: former }));
  // Beside what may go to a file.
  for (const note of notes) console.error(note);
  return exitCode.fine;
}

/** Where sites have networks with the same range, each has a view of its own. */
function answeredAt(
  site: string | undefined,
  { model }: FleetPlan,
  sites: RunningNames["sites"],
): readonly PlainRecord[] {
  const asking = model.sites.find(({ name }) => name === site);
  if (asking !== undefined) return viewFrom(asking, sites);
  const names = model.sites.map(({ name }) => name).join(", ");
  if (site !== undefined) throw new UsageError(`There is no site "${site}"; there are: ${names}.`);
  const all = sites.flatMap(({ records }) => records);
  const isReused = isReusedIn(model);
  if (!addressRecords(all).some(({ value }) => isReused(value))) return all;
  throw new UsageError(`Sites have networks with the same range. Say with --site where the name server is: ${names}.`);
}

function checkZone(zone: string, domain: string, records: readonly PlainRecord[]): void {
  const reverse = reverseZones(records);
  if (reverse.includes(zone) || records.some((record) => isIn(zone, record))) return;
  throw new UsageError(`No name is in the zone "${zone}"; there are: ${[domain, ...reverse].join(", ")}.`);
}

function formerZone(file: string): string {
  const text = readFileSync(file, "utf8");
  if (serialOf(text) === undefined)
    throw new UsageError(`--before ${file}: it is no zone file that this command wrote.`);
  return text;
}
