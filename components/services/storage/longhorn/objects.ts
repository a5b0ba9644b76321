import { opaqueSecret, whenLinked, type BackupStoreOffer, type ObjectPlan } from "@isthmus/core";
import { classObjects, idOf } from "./class-objects.ts";
import { classesOf } from "./classes.ts";
import { backupJob, defaultRequest, type BackupGroup, type Context } from "./schema.ts";

const backupTarget = "offsite";
const credentials = "longhorn-backup-credentials";
const backedUp: BackupGroup = "default";

export function longhornObjects(context: Context): ObjectPlan[] {
  const store = context.needs.find("backupStore");
  return [
    defaultRequests(context),
    target(context, store),
    ...classObjects(context, { after: [`release/${context.instance}`, "object/backup-target"], backupTarget }),
    ...(store === undefined ? [] : [credentialSecret(context, store), dailyBackup(context, store)]),
  ];
}

function defaultRequests({ namespace, from }: Context): ObjectPlan {
  return {
    id: "default-requests",
    from,
    manifest: {
      apiVersion: "v1",
      kind: "LimitRange",
      metadata: { name: "default-requests", namespace },
      spec: { limits: [{ type: "Container", defaultRequest }] },
    },
  };
}

/**
 * Always there, because volumes name it from the day they are made; it gets its address once the other site is linked.
 * Longhorn's own target `default` cannot be deleted, which would stop a destroy.
 */
function target({ instance, namespace, from }: Context, store: BackupStoreOffer | undefined): ObjectPlan {
  const once = (value: unknown) => (store?.peer === undefined ? value : whenLinked(store.peer, value));
  return {
    id: "backup-target",
    after: [`release/${instance}`, ...(store === undefined ? [] : ["object/backup-credentials"])],
    from,
    manifest: {
      apiVersion: "longhorn.io/v1beta2",
      kind: "BackupTarget",
      metadata: { name: backupTarget, namespace },
      spec: {
        pollInterval: "5m0s",
        ...(store === undefined
          ? {}
          : {
              backupTargetURL: once(`s3://${store.bucket}@${store.region}/longhorn/`),
              credentialSecret: once(credentials),
            }),
      },
    },
  };
}

function credentialSecret(context: Context, store: BackupStoreOffer): ObjectPlan {
  return opaqueSecret(context, {
    id: "backup-credentials",
    name: credentials,
    data: {
      AWS_ACCESS_KEY_ID: store.accessKey,
      AWS_SECRET_ACCESS_KEY: store.secretKey,
      AWS_ENDPOINTS: store.endpoint,
      ...(store.ca === undefined ? {} : { AWS_CERT: store.ca }),
    },
  });
}

function dailyBackup(context: Context, store: BackupStoreOffer): ObjectPlan {
  const { namespace, args, from } = context;
  const [hour, minute] = args.backups.at.split(":").map(Number);
  return {
    id: "daily-backup",
    after: classesOf(context)
      .slice(-1)
      .map((last) => `object/${idOf(last)}`),
    from,
    manifest: {
      apiVersion: "longhorn.io/v1beta2",
      kind: "RecurringJob",
      metadata: { name: backupJob, namespace },
      spec: {
        name: backupJob,
        task: "backup",
        cron: `${minute} ${hour} * * *`,
        retain: args.backups.keep,
        concurrency: 1,
        // A job without a group does nothing: backups begin with the link.
        groups: store.peer === undefined ? [backedUp] : whenLinked(store.peer, [backedUp]),
        labels: {},
      },
    },
  };
}
