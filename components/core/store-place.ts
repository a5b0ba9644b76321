import { z } from "zod";
import { shapes } from "./shapes.ts";

/** Keys that say where a backup store stands. */
export const storePlace = {
  standsAt: shapes.name
    .optional()
    .describe(
      "The site that it stands at, such as a NAS at site-b: its backups are lost with that site. Default: this site with atThisSite, else outside of all sites.",
    ),
  atThisSite: z
    .boolean()
    .default(false)
    .describe(
      "Whether it stands at this site, such as a NAS: what the site loses for good is lost there, too. Default: false.",
    ),
};

/** The site of a store that `own` backs up to, as a part of its `Backup`. */
export function siteOfStore(
  { standsAt, atThisSite }: { readonly standsAt?: string | undefined; readonly atThisSite: boolean },
  own: string,
): { readonly at?: string } {
  const at = standsAt ?? (atThisSite ? own : undefined);
  return at === undefined ? {} : { at };
}
