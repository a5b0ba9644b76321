import { backupNames, rpoSeconds as rpoOf, statedBackup, type ResticSettings } from "@isthmus/apps";
import { getAt, storesOf, toSeconds, type Backup, type Store, type Workload } from "@isthmus/core";
import { controlPlaneFacts } from "../../../plan/footprint.ts";
import { outsideBuckets } from "../../../plan/outside-buckets.ts";
import type { SitePlan } from "../../../plan/plans.ts";
import type { ServicePlan } from "../../../plan/service-plans.ts";
import { survivalOf, type Survival } from "./survival.ts";

/** Where a cluster, or Proxmox, records that a backup was made. */
export type Witness =
  | { readonly kind: "job"; readonly backup: string; readonly test?: string }
  | { readonly kind: "postgres"; readonly cluster: string; readonly test?: string }
  | { readonly kind: "longhorn"; readonly storageClass: string | undefined }
  | { readonly kind: "etcd"; readonly test?: string }
  | { readonly kind: "proxmox"; readonly vm: string; readonly storage: string };

/** Something that a site stores, according to its stack files. */
export interface Stored extends Survival {
  readonly service: string;
  readonly namespace: string;
  readonly what: string;
  readonly backup: Backup;
  /** How old the last backup may be. */
  readonly rpoSeconds?: number | undefined;
  readonly witness?: Witness | undefined;
}

type Site = Pick<SitePlan, "site" | "facts" | "services">;
/** `also`: what backs up the storage class or the database server below it. `at`: where the data is, if not in the cluster. */
type Item = Pick<Stored, "what" | "backup" | "witness" | "rpoSeconds"> & {
  readonly also?: Backup | undefined;
  readonly at?: string;
};

/** Everything that a site's cluster stores, with or without a backup. */
export function storedAt(site: Site): readonly Stored[] {
  const tester = site.services.find(({ footprint }) => footprint.restoresEtcdEvery !== undefined);
  const etcd: Item = {
    what: "etcd",
    backup: controlPlaneFacts(site).backup,
    witness: { kind: "etcd", ...testIn(tester?.objects ?? []) },
    rpoSeconds: site.facts.kubernetes.snapshots.oldestMinutes * 60,
  };
  const all = [
    { service: "kubernetes", namespace: tester?.namespace ?? "", ...etcd },
    ...site.services.flatMap((plan) =>
      itemsOf(plan, site).map((item) => ({ service: plan.instance, namespace: plan.namespace, ...item })),
    ),
  ];
  // Several workloads may mount one volume.
  return [...new Map(all.map((one) => [JSON.stringify(one), one])).values()].map(
    ({ also, at = site.facts.name, witness, rpoSeconds, ...one }) => {
      if ("none" in one.backup) return { ...one, ...survivalOf([at], site.facts) };
      const places = [
        at,
        placeOf(one.backup, site, witness),
        ...(also !== undefined && "by" in also ? [placeOf(also, site)] : []),
      ];
      return {
        ...one,
        witness,
        rpoSeconds: rpoSeconds ?? toSeconds(one.backup.every) + toSeconds("6h"),
        ...survivalOf(places, site.facts),
      };
    },
  );
}

/** A store of our own backups that stands at no site is outside of all. Of backups by others, only a known store tells. */
function placeOf({ at, to }: Extract<Backup, { to: string }>, { services }: Site, witness?: Witness) {
  if (witness !== undefined || services.some(({ offers }) => offers.backupStore?.place === to)) return at ?? to;
  return at ?? services.find(({ instance }) => instance === to)?.offers.objectStore?.standsAt;
}

function itemsOf(plan: ServicePlan, site: Site): readonly Item[] {
  const restic = resticOf(plan, site);
  const classes = site.services.flatMap(({ offers }) =>
    [offers.volumes ?? [], offers.sharedVolumes ?? [], offers.localVolumes ?? []].flat(),
  );
  const volumes = plan.footprint.workloads.flatMap((workload) =>
    storesOf(workload).map((store): Item => {
      const { backup, storageClass } = store;
      const witness = witnessOf(plan, workload, store);
      const what = witness?.kind === "postgres" ? `PostgreSQL ${witness.cluster}` : store.what;
      if (restic === undefined || "none" in backup || backup.by !== "restic") return { what, backup, witness };
      return { what, ...restic, also: classes.find((one) => one.storageClass === storageClass)?.backup };
    }),
  );
  const buckets = outsideBuckets(plan, site).map((bucket): Item => ({
    ...bucket,
    backup: { none: "that is up to whoever runs its store" },
  }));
  if (restic === undefined) return [...volumes, ...buckets];
  const databases = plan.objects
    .filter(({ manifest }) => manifest.metadata.name.startsWith(backupNames(plan.instance).database("")))
    .map(({ manifest }): Item => {
      const provider = plan.providers[getAt(manifest, "stringData.type") === "mysql" ? "mysql" : "postgres"];
      const [server] =
        site.services.find(({ instance }) => instance === provider)?.footprint.workloads.flatMap(storesOf) ?? [];
      return {
        what: `the database ${String(getAt(manifest, "stringData.database"))}`,
        ...restic,
        also: server?.backup,
      };
    });
  return [...volumes, ...databases, ...buckets];
}

/** Undefined if the service is not backed up with restic. */
export function resticOf(
  { instance, providers }: ServicePlan,
  { site, services }: Omit<Site, "facts">,
): Omit<Item, "what"> | undefined {
  const args = site.services.find((one) => one.instance === instance)?.args;
  const settings = getAt(args, "backup.restic") as ResticSettings | undefined;
  const store = services.find((one) => one.instance === providers.backupStore)?.offers.backupStore;
  if (settings === undefined || store === undefined) return undefined;
  const { backup, test } = backupNames(instance);
  return { backup: statedBackup(store, settings), rpoSeconds: rpoOf(settings), witness: { kind: "job", backup, test } };
}

function witnessOf(
  { objects }: ServicePlan,
  { selector }: Workload,
  { backup, storageClass }: Store,
): Witness | undefined {
  const cluster = selector["cnpg.io/cluster"];
  if (cluster !== undefined) return { kind: "postgres", cluster, ...testIn(objects, `restore-test-${cluster}`) };
  if ("by" in backup && backup.by.startsWith("Longhorn")) return { kind: "longhorn", storageClass };
  const job = objects.find(
    ({ manifest: { kind, metadata } }) =>
      kind === "CronJob" && metadata.annotations?.["isthmus.dev/backup-store"] !== undefined,
  );
  return job && { kind: "job", backup: job.manifest.metadata.name, ...testIn(objects) };
}

function testIn(objects: ServicePlan["objects"], id = "restore-test"): { readonly test?: string } {
  const test = objects.find((one) => one.id === id)?.manifest.metadata.name;
  return test === undefined ? {} : { test };
}
