import { formatSeconds, storesOf, toSeconds, type Store } from "@isthmus/core";
import type { Outlook } from "./state.ts";
import type { IndexedService, IndexedWorkload } from "../model/fleet-index.ts";
import type { Damage } from "../model/damage.ts";
import { membersNeeded } from "../model/quorum.ts";
import type { DataAtRisk } from "../model/verdict.ts";

type Loss = Pick<Outlook, "damage" | "affected">;

/** Which data of a service a failure may cost, in the worst case. */
export function dataAtRisk({ service, workloads }: IndexedService, loss: Loss): DataAtRisk[] {
  const risks = workloads.flatMap((workload) =>
    storesOf(workload.workload).flatMap((store) => riskOf(workload, store, loss) ?? []),
  );
  const outside = (service.keptOutside ?? [])
    .filter(({ at }) => loss.damage.takesSite(at))
    .map(({ what, at }): DataAtRisk => {
      const text = `${what}: all of it if the site's disks are gone for good (its store stands at ${at}, and no backup is known)`;
      return { data: what, newest: "all", text };
    });
  return [...new Map([...risks, ...outside].map((risk) => [risk.text, risk])).values()];
}

function riskOf(indexed: IndexedWorkload, store: Store, loss: Loss): DataAtRisk | undefined {
  const { workload, groups } = indexed;
  const lost = groups.filter(
    ({ site, eligible, placed }) =>
      placed > 0 && loss.damage.hits(site) && eligible.some((node) => loss.damage.takes(node)),
  );
  if (lost.length === 0) return undefined;
  const sum = (of: readonly number[]) => of.reduce((all, each) => all + each, 0);
  const placed = sum(groups.map((group) => group.placed));
  const members = sum(lost.map(({ id }) => loss.affected[id]?.lost.most ?? 0));
  // Copies of a volume that moves are on other nodes of its site.
  const gone = lost.filter(({ site }) => loss.damage.takesSite(site) || store.moves === "nowhere");
  const volumes = sum(gone.map(({ id }) => loss.affected[id]?.lost.most ?? 0));
  if (volumes > 0 && placed - volumes < copiesNeeded(indexed)) {
    return fromBackup(
      store,
      loss.damage,
      gone.some(({ site }) => loss.damage.takesSite(site)),
    );
  }
  if (store !== workload.stores || workload.writes.kind !== "primary" || placed <= members) return undefined;
  const text = `${store.what}: the last writes that the lost leader had not handed on`;
  return { data: store.what, newest: "unsent", text };
}

function fromBackup({ what, backup }: Store, damage: Damage, isSite: boolean): DataAtRisk {
  const condition = `if ${isSite ? "the site's disks" : "the lost disks"} are gone for good`;
  const all = (why: string): DataAtRisk => ({
    data: what,
    newest: "all",
    text: `${what}: all of it ${condition} (${why})`,
  });
  if ("none" in backup) return all(`no backup: ${backup.none}`);
  if (backup.at !== undefined && damage.takesSite(backup.at)) return all(`its backup is there, too: ${backup.to}`);
  const newest = toSeconds(backup.newest ?? backup.every);
  const text = `${what}: the last ${formatSeconds(newest)} ${condition}`;
  return { data: what, newest, text, from: `${backup.by} to ${backup.to}` };
}

/** How many members must be left for their data to be whole. */
function copiesNeeded({ workload: { reads }, total }: IndexedWorkload): number {
  return reads.kind === "atLeast" || reads.kind === "all" ? membersNeeded(reads, total) : 1;
}

/** How places that no longer reach one another may both write what the other does not see, if so. */
export function splitBrainOf({ workloads }: IndexedService, { damage }: Loss): string | undefined {
  const risks = workloads.flatMap(({ workload: { writes, stores }, groups }) => {
    const sites = groups.filter((group) => group.placed > 0 && !damage.takesSite(group.site)).map(({ site }) => site);
    if (stores === undefined || sites.every((one) => sites.every((other) => damage.reaches(one, other)))) return [];
    if (writes.kind === "any") return [`every site goes on writing ${stores.what}, and the changes must be reconciled`];
    if (writes.kind !== "primary") return [];
    return [
      writes.failover === "person"
        ? "if a person promotes a member while the old leader runs out of reach"
        : "if a site without the leader elects one of its own while the old one runs out of reach",
    ];
  });
  return risks[0];
}
