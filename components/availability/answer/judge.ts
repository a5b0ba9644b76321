import { affectedBy, type AffectedGroup } from "./affected.ts";
import { damageOf, type Damage } from "../model/damage.ts";
import type { Failure } from "../model/failure.ts";
import type { FleetIndex, IndexedService } from "../model/fleet-index.ts";
import { recover } from "./recovery.ts";
import type { Serving } from "./stage.ts";
import type { Outlook } from "./state.ts";
import type { Verdict } from "../model/verdict.ts";
import { verdictFor } from "./verdict-for.ts";

/** The fleet while nothing is lost. Whom a failure does not touch does what it does then. */
export interface Whole {
  readonly affected: readonly AffectedGroup[];
  readonly serving: readonly Serving[];
  readonly verdicts: readonly Verdict[];
}

export function judgeWhole(index: FleetIndex): Whole {
  const { scene } = aftermathOf(index, { kind: "several", losses: [] });
  return {
    affected: scene.affected,
    serving: [...scene.recovery.after.seen.values()][0] ?? [],
    verdicts: index.services.map((service) => verdictFor(service, scene)),
  };
}

/** The verdicts on a failure, in the order of the services. */
export function judge(index: FleetIndex, failure: Failure, whole: Whole): readonly Verdict[] {
  const { scene, touched } = aftermathOf(index, failure, whole);
  const verdicts = [...whole.verdicts];
  for (const service of touched) verdicts[service.index] = verdictFor(service, scene);
  return verdicts;
}

interface Aftermath {
  readonly scene: Omit<Outlook, "site">;
  readonly touched: readonly IndexedService[];
}

/** What happens after a failure, and to whom. */
export function aftermathOf(index: FleetIndex, failure: Failure, whole?: Whole): Aftermath {
  const damage = damageOf(failure);
  const affected = affectedBy(index, damage, whole?.affected);
  const touched = whole === undefined ? index.services : touchedBy(index, damage, affected);
  const recovery = recover(index, { damage, affected, touched, before: whole?.serving ?? [] });
  return { scene: { index, damage, affected, recovery }, touched };
}

/** Services that a failure may do something to: those that lose members or reach less, and whoever needs them. */
function touchedBy(
  { services }: FleetIndex,
  damage: Damage,
  affected: readonly AffectedGroup[],
): readonly IndexedService[] {
  const loses = ({ service, workloads }: IndexedService): boolean =>
    (service.site !== undefined && damage.takesSite(service.site)) ||
    (service.keptOutside ?? []).some(({ at }) => damage.takesSite(at)) ||
    workloads.some(({ groups }) => groups.some(({ id }) => (affected[id]?.lost.most ?? 0) > 0));
  const touched = new Set(services.filter((service) => loses(service) || (damage.isolates && reachesOut(service))));
  for (const one of touched) for (const user of one.users) touched.add(user);
  return [...touched];
}

/** Whether a service has members, errands or providers beyond one site. */
const reachesOut = ({ service: { site }, errands, needs }: IndexedService): boolean =>
  site === undefined || errands.length > 0 || needs.some(({ need }) => need.provider.service.site !== site);
