import { quantityPattern, toSeconds, unique, type Duration } from "@isthmus/core";
import { serviceType, siteType, textAt } from "../../resource.ts";
import { defineRule, fail, notApplicable, unknown } from "../../rule.ts";
import { storesOf, type StatedStore } from "../../store-rules.ts";
import { firstUnknown } from "../../walk.ts";

export const restoreTested = defineRule({
  id: "restore-tested",
  summary: "Something restores backups by schedule, to see that they can be: one that nobody ever read may be empty.",
  severity: "medium",
  enforcement: "advisory",
  fix: "Use `backup.restic`, which tests itself, or schedule a job that restores the newest backup beside the data and looks at it, and state it as `restoredEvery` in `services.NAME.backup`; until then, restore one by hand.",
  docs: "https://sre.google/sre-book/data-integrity/",
  scope: "stack",
  applies: (resource) => resource.type === siteType,
  check: (site, { stack }) => {
    const services = stack.ofType(serviceType).filter(({ props }) => props["site"] === site.props["site"]);
    const found = [site, ...services].flatMap(storesOf);
    const stores = found.filter((one) => "name" in one);
    const open = stores.map(({ name, backup }) => firstUnknown(`the backup of ${name}`, backup)).find(Boolean);
    if (open !== undefined || stores.length < found.length) return [unknown(open ?? "what some service stores")];
    const backedUp = stores.filter(({ backup = {} }) => "by" in backup);
    if (backedUp.length === 0) return [notApplicable("nothing is backed up")];
    const never = unique(backedUp.filter((store) => !isTested(store)).map(({ name }) => name));
    if (never.length === 0) return [];
    const problem = `nothing restores the backups of ${never.join(", ")} to see that they can be: whether they hold the data shows when these are lost`;
    return [fail(problem, "Restore each by hand once, or schedule that and set `backup.restoredEvery`.")];
  },
});

const halfAYear = 183 * 86_400;

function isTested({ backup }: StatedStore): boolean {
  const every = textAt(backup, "restoredEvery") ?? "";
  return quantityPattern.duration.test(every) && toSeconds(every as Duration) <= halfAYear;
}
