import { quote } from "@isthmus/core";
import { serviceType, siteType, textAt, textsAt } from "../../resource.ts";
import { fail, notApplicable, notSeen } from "../../rule.ts";
import type { StackView } from "../../stack-view.ts";
import { storeRule } from "../../store-rules.ts";

export const backupElsewhere = storeRule({
  id: "backup-elsewhere",
  summary: "Backups stand at a known place that does not burn, flood or get stolen together with the data.",
  severity: "high",
  enforcement: "advisory",
  fix: "Back up to another site with `services.offsite.peer`, or to a store outside of all sites with `services.offsite.endpoint`.",
  docs: "https://www.cisa.gov/sites/default/files/publications/data_backup_options.pdf",
  scope: "stack",
  check: ({ name, what, backup = {}, resource }, { stack }) => {
    if ("none" in backup || !("to" in backup)) return [notApplicable(`${name} has no backup`)];
    const place = textAt(backup, "at") ?? textAt(backup, "to") ?? "";
    const it = `${name}: the backup of ${what}`;
    const site = textAt(resource.props, "site") ?? "";
    const others = sitesOf(stack).filter(({ name: other }) => other !== site);
    if (isAddress.test(place) || isNamed(place, others)) return [];
    if (isNamed(place, [{ name: site }])) {
      const problem = `${it} stands at ${site}, where the data are: what takes the site takes both`;
      return [fail(problem, "Send it to another site with `services.offsite.peer`, or out of the house.")];
    }
    if (isNamed(place, stack.ofType(serviceType))) return [notSeen(`where ${place} stands`)];
    const problem = `${it} goes to ${quote(place)}, and that is no site, service or address that is known here`;
    const where = "`backup.to`, or in `backedUpBy` of volumes that others provide";
    return [fail(problem, `Name the host or the service that keeps it in ${where}.`)];
  },
});

const isAddress = /[a-z0-9-]+\.[a-z0-9-]+|:\/\//i;

const sitesOf = (stack: StackView) =>
  stack
    .ofType(siteType)
    .flatMap(({ name, props }) => [name, ...textsAt(props, "peers")])
    .map((name) => ({ name }));

/** Whether a text has one of the names in it, as a word. */
function isNamed(text: string, named: readonly { readonly name: string }[]): boolean {
  const words = text.toLowerCase().split(/[^\p{L}\p{N}-]+/u);
  return named.some(({ name }) => words.includes(name.toLowerCase()));
}
