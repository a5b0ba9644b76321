import type { ClusterApi } from "../destroy/cluster-api.ts";
import { lastBackups, type LastBackup } from "../destroy/last-backups.ts";
import { endOf, list, outcomeOf, ownedBy, type Scope } from "./objects.ts";
import type { Stored, Witness } from "./stored.ts";

/** What a cluster knows about the runs of a backup or of a restore test. */
export interface Runs {
  /** When the last good one ended, in ISO 8601; undefined: never. */
  readonly at: string | undefined;
  /** Of the whole backup, where the tool reports it. */
  readonly bytes?: number | undefined;
  /** Why the latest one failed, if it did. */
  readonly failure?: string | undefined;
}

/** `last` is absent where nobody can know, or where asking failed for the reason in `notAsked`. */
export type Observed = Stored & { readonly last?: Runs; readonly test?: Runs; readonly notAsked?: string };

export async function observe(api: ClusterApi, stored: readonly Stored[]): Promise<readonly Observed[]> {
  const known = await lastBackups(api);
  return Promise.all(
    stored.map(async (one) => ({
      ...one,
      ...(one.witness && (await ask({ api, namespace: one.namespace }, one.witness, known))),
    })),
  );
}

async function ask(
  scope: Scope,
  witness: Witness,
  known: readonly LastBackup[],
): Promise<Pick<Observed, "last" | "test">> {
  const find = (name: string) => known.find(({ namespace, of }) => namespace === scope.namespace && of === name);
  const test = "test" in witness ? { test: await runsOf(scope, witness.test) } : {};
  switch (witness.kind) {
    case "proxmox":
      return {};
    case "etcd":
      return { last: { at: known.find(({ of }) => of === "etcd")?.uploadedAt }, ...test };
    case "postgres":
      return { last: { at: find(`PostgreSQL ${witness.cluster}`)?.at }, ...test };
    case "longhorn": {
      // The volume with the oldest backup speaks for all of its class in the namespace.
      const claims = (await list(scope, "persistentvolumeclaims")).filter(
        ({ spec }) => spec.storageClassName === witness.storageClass,
      );
      const times = claims.map(({ metadata }) => find(`volume ${metadata.name}`)?.at);
      return { last: { at: times.includes(undefined) ? undefined : times.toSorted()[0] } };
    }
    case "job":
      return { last: await runsOf(scope, witness.backup), ...test };
  }
}

async function runsOf(scope: Scope, name: string): Promise<Runs> {
  const [cronJobs, jobs, pods] = await Promise.all([list(scope, "cronjobs"), list(scope, "jobs"), list(scope, "pods")]);
  const ended = jobs.filter(ownedBy(name)).filter((job) => endOf(job) !== undefined);
  const [good, latest] = [ended.findLast((job) => endOf(job)?.type === "Complete"), ended.at(-1)];
  return {
    at: cronJobs.find(({ metadata }) => metadata.name === name)?.status.lastSuccessfulTime,
    bytes: (good && outcomeOf(good, pods).report?.bytes) ?? undefined,
    failure:
      latest === undefined || latest === good ? undefined : (outcomeOf(latest, pods).reason ?? "no reason given"),
  };
}
