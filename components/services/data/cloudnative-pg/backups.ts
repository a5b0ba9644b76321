import {
  dated,
  madeWith,
  opaqueSecret,
  whenLinked,
  whenReachable,
  type BackupStoreOffer,
  type DatabasesExport,
  type Manifest,
  type ObjectPlan,
} from "@isthmus/core";
import type { ClusterArgs, CnpgContext } from "./schema.ts";
import { barmanRelease } from "./names.ts";
import { barmanSidecar } from "./workloads.ts";

/** https://cloudnative-pg.io/plugin-barman-cloud/docs/usage/ */
export const barmanPlugin = "barman-cloud.cloudnative-pg.io";

/** A cluster and where its backups go. */
export interface Backed {
  readonly name: string;
  readonly settings: ClusterArgs;
  readonly store: BackupStoreOffer;
}

/** Clusters that write to the site's backup store, or begin with what is there. */
export function clustersWithStore({ args, needs }: CnpgContext): readonly Backed[] {
  const store = needs.find("backupStore");
  return Object.entries(args.clusters).flatMap(([name, settings]) =>
    store === undefined || ("none" in settings.backup && settings.restore === undefined)
      ? []
      : [{ name, settings, store }],
  );
}

const isArchived = ({ backup }: ClusterArgs): boolean => !("none" in backup);

/** Where each cluster's archive is, how it is reached, and when whole copies are added to it. */
export function backupObjects(context: CnpgContext): ObjectPlan[] {
  const clusters = clustersWithStore(context);
  return [
    ...clusters.slice(0, 1).map(({ store }) => credentialSecret(context, { ...credentials, store })),
    ...clusters.flatMap((one) => [
      objectStore(context, { ...one, id: `object-store-${one.name}`, credentials }),
      ...(isArchived(one.settings) ? [scheduledBackup(context, one)] : []),
    ]),
  ];
}

/** A Secret with the key of a store: its id in the plan, and its name. */
interface Credentials {
  readonly id: string;
  readonly name: string;
}

export const credentials: Credentials = { id: "backup-credentials", name: "backup-store-credentials" };

export function credentialSecret(
  context: CnpgContext,
  { id, name, store }: Credentials & { readonly store: BackupStoreOffer },
): ObjectPlan {
  return opaqueSecret(context, {
    id,
    name,
    data: {
      ACCESS_KEY_ID: store.accessKey,
      SECRET_ACCESS_KEY: store.secretKey,
      REGION: store.region,
      ...(store.ca === undefined ? {} : { "ca.crt": store.ca }),
    },
  });
}

/**
 * The part of a cluster that has its log archived. The archive is named by the moment in which the cluster is made: one that is made again never meets
 * the archive of the one before (docs/decisions/0028-archives-of-databases.md). Servers without a place to archive to would keep their log until the volume is
 * full: it waits for the link.
 */
export function archiving({ name, settings, store }: Backed): { readonly plugins?: unknown } {
  if (!isArchived(settings)) return {};
  const parameters = { barmanObjectName: name, serverName: dated(name) };
  const plugins = [{ name: barmanPlugin, enabled: true, isWALArchiver: true, parameters }];
  return { plugins: store.peer === undefined ? plugins : whenLinked(store.peer, plugins) };
}

/** Where a cluster has the name of its archive. */
export const archivePath = "spec.plugins.0.parameters.serverName";

/** The name that each archive got, by cluster. */
export function archivesOf(context: CnpgContext): DatabasesExport {
  const archived = clustersWithStore(context).filter(({ settings }) => isArchived(settings));
  const made = (name: string) => ({ by: context.instance, id: `cluster-${name}` });
  return Object.fromEntries(archived.map(({ name }) => [name, { archive: madeWith(made(name), archivePath) }]));
}

interface StoreOf {
  /** In the plan. */
  readonly id: string;
  readonly name: string;
  readonly store: BackupStoreOffer;
  readonly credentials: Credentials;
  /** Of the cluster that writes there; absent: it is only read. */
  readonly settings: ClusterArgs | undefined;
}

export function objectStore(
  { instance, namespace, from }: CnpgContext,
  { id, name, store, credentials: { id: secretId, name: secret }, settings }: StoreOf,
): ObjectPlan {
  const credential = (key: string) => ({ name: secret, key });
  const kept = settings !== undefined && "keep" in settings.backup ? { retentionPolicy: settings.backup.keep } : {};
  return {
    id,
    after: [`release/${barmanRelease(instance)}`, `object/${secretId}`],
    from,
    manifest: {
      apiVersion: "barmancloud.cnpg.io/v1",
      kind: "ObjectStore",
      metadata: { name, namespace },
      spec: {
        ...kept,
        configuration: {
          destinationPath: `s3://${store.bucket}/postgresql/`,
          endpointURL: store.endpoint,
          ...(store.ca === undefined ? {} : { endpointCA: credential("ca.crt") }),
          s3Credentials: {
            accessKeyId: credential("ACCESS_KEY_ID"),
            secretAccessKey: credential("SECRET_ACCESS_KEY"),
            region: credential("REGION"),
          },
          wal: { compression: "gzip", maxParallel: 2 },
          data: { compression: "gzip" },
        },
        instanceSidecarConfiguration: { resources: barmanSidecar },
      },
    },
  };
}

function scheduledBackup({ namespace, from }: CnpgContext, { name, settings, store }: Backed): ObjectPlan {
  const [hour, minute] = ("at" in settings.backup ? settings.backup.at : "02:00").split(":").map(Number);
  const manifest: Manifest = {
    apiVersion: "postgresql.cnpg.io/v1",
    kind: "ScheduledBackup",
    metadata: { name: `${name}-daily`, namespace, annotations: whenReachable(store) },
    spec: {
      // Six fields: the first is seconds.
      schedule: `0 ${minute} ${hour} * * *`,
      immediate: true,
      backupOwnerReference: "none",
      cluster: { name },
      method: "plugin",
      pluginConfiguration: { name: barmanPlugin },
    },
  };
  return {
    id: `daily-backup-${name}`,
    after: [`object/cluster-${name}`, `object/object-store-${name}`],
    manifest,
    from,
  };
}
