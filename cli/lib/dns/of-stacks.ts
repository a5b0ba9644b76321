import { z } from "zod";
import type { SiteRecords } from "../../../plan/dns-view.ts";
import type { FleetPlan } from "../../../plan/plans.ts";
import { leadingTo } from "../../../plan/shared-names.ts";
import { MissingError } from "../exit.ts";
import { pulumi } from "../pulumi/cli.ts";
import { stackNames } from "../pulumi/stacks.ts";
import type { PlainRecord } from "./records.ts";

const outputs = z.looseObject({
  dnsRecords: z
    .array(z.object({ name: z.string(), type: z.enum(["A", "AAAA", "SRV"]), value: z.string(), ttl: z.number() }))
    .optional(),
});

/** What runs, as the stacks' outputs have it; `notes` say whose names are not there, and why. */
export interface RunningNames {
  readonly sites: readonly SiteRecords<PlainRecord>[];
  readonly notes: readonly string[];
}

/** The names of all sites that are up, as their last `up` left them. Which site a shared name follows stands in the stack files. */
export async function namesOfStacks(config: string, { model, sites }: FleetPlan): Promise<RunningNames> {
  const { names } = model.fleet;
  const there = await stackNames(config);
  const found = await Promise.all(
    sites.map(async ({ facts: { name: site } }) => {
      const up = `pulumi up --stack ${site}`;
      if (!there.includes(site))
        return { name: site, records: [], notes: [`There is no stack ${site}: its names are left out.`] };
      const words = ["stack", "output", "--json", "--stack", site];
      const { dnsRecords } = outputs.parse(JSON.parse(await pulumi(config, words)));
      if (dnsRecords === undefined)
        return {
          name: site,
          records: [],
          notes: [`The stack ${site} has no names yet, and they are left out. Run: ${up}`],
        };
      return { name: site, records: leadingTo(site, names, dnsRecords), notes: [] };
    }),
  );
  const records = found.flatMap((one) => one.records);
  const notes = found.flatMap((one) => one.notes);
  if (records.length === 0) throw new MissingError(notes.join("\n"));
  const nowhere = Object.keys(names ?? {}).filter((name) => !records.some((record) => record.name === name));
  return {
    sites: found,
    notes: [
      ...notes,
      ...nowhere.map((name) => `${name} leads nowhere yet: the site that it follows needs its \`up\`.`),
    ],
  };
}
