import { backupNames, rpoSeconds as rpoOf, statedBackup, type ResticSettings } from "@isthmus/apps";
import { getAt, storesOf, toSeconds, type Backup, type Store, type Workload } from "@isthmus/core";
import { controlPlaneFacts } from "../../../plan/footprint.ts";
import type { SitePlan } from "../../../plan/plans.ts";
import type { ServicePlan } from "../../../plan/service-plans.ts";

/** Where a cluster, or Proxmox, records that a backup was made. */
export type Witness =
  | { readonly kind: "job"; readonly backup: string; readonly test?: string }
  | { readonly kind: "postgres"; readonly cluster: string; readonly test?: string }
  | { readonly kind: "longhorn"; readonly storageClass: string | undefined }
  | { readonly kind: "etcd" }
  | { readonly kind: "proxmox"; readonly vm: string; readonly storage: string };

/** Something that a site stores, according to its stack files. */
export interface Stored {
  readonly service: string;
  readonly namespace: string;
  readonly what: string;
  readonly backup: Backup;
  /** How old the last backup may be. */
  readonly rpoSeconds?: number | undefined;
  /** The data itself and its backups. Replicas do not count: they repeat every mistake. */
  readonly copies: number;
  /** Whether a copy outlives the site; undefined if the stack files do not say where it stands. */
  readonly offSite: boolean | undefined;
  readonly witness?: Witness | undefined;
}

type Site = Pick<SitePlan, "site" | "facts" | "services">;
/** `also`: what backs up the storage class or the database server below it. */
type Item = Pick<Stored, "what" | "backup" | "witness" | "rpoSeconds"> & { readonly also?: Backup | undefined };

/** Everything that a site's cluster stores, with or without a backup. */
export function storedAt(site: Site): readonly Stored[] {
  const etcd: Item = {
    what: "etcd",
    backup: controlPlaneFacts(site).backup,
    witness: { kind: "etcd" },
    rpoSeconds: site.facts.kubernetes.snapshots.oldestMinutes * 60,
  };
  const all = [
    { service: "kubernetes", namespace: "", ...etcd },
    ...site.services.flatMap((plan) =>
      itemsOf(plan, site).map((item) => ({ service: plan.instance, namespace: plan.namespace, ...item })),
    ),
  ];
  // Several workloads may mount one volume.
  return [...new Map(all.map((one) => [JSON.stringify(one), one])).values()].map(
    ({ also, witness, rpoSeconds, ...one }) => {
      if ("none" in one.backup) return { ...one, copies: 1, offSite: false };
      const places = [
        isOffSite(one.backup, site, witness),
        ...(also !== undefined && "by" in also ? [isOffSite(also, site)] : []),
      ];
      const offSite = places.includes(true) || (places.includes(undefined) ? undefined : false);
      return {
        ...one,
        witness,
        rpoSeconds: rpoSeconds ?? toSeconds(one.backup.every) + toSeconds("6h"),
        copies: 1 + places.length,
        offSite,
      };
    },
  );
}

function isOffSite({ at, to }: Extract<Backup, { to: string }>, { facts, services }: Site, witness?: Witness) {
  if (witness !== undefined || services.some(({ offers }) => offers.backupStore?.place === to))
    return at !== facts.name;
  const standsAt = at ?? services.find(({ instance }) => instance === to)?.offers.objectStore?.standsAt;
  return standsAt === undefined ? undefined : standsAt !== facts.name;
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
  if (restic === undefined) return volumes;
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
  return [...volumes, ...databases];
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
  if (cluster !== undefined) {
    const test = objects.find(({ id }) => id === `restore-test-${cluster}`)?.manifest.metadata.name;
    return { kind: "postgres", cluster, ...(test === undefined ? {} : { test }) };
  }
  if ("by" in backup && backup.by.startsWith("Longhorn")) return { kind: "longhorn", storageClass };
  const job = objects.find(
    ({ manifest: { kind, metadata } }) =>
      kind === "CronJob" && metadata.annotations?.["isthmus.dev/backup-store"] !== undefined,
  );
  return job && { kind: "job", backup: job.manifest.metadata.name };
}
