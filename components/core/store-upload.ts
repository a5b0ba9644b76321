import { whenReachable, type BackupStoreOffer } from "./capabilities/backup-store.ts";
import { confined } from "./confined.ts";
import { opaqueSecret } from "./objects.ts";
import type { Manifest, ObjectPlan } from "./plan.ts";
import type { ServiceContext } from "./service.ts";

/** What each container of such a job asks for. */
export const uploadAmounts = { requests: { memory: "32Mi", cpu: "10m" }, limits: { memory: "256Mi" } } as const;

const limited = { securityContext: confined, resources: uploadAmounts } as const;

/** The Secret that opens the store, as rclone reads it: https://rclone.org/docs/#config-file, and https://rclone.org/s3/ */
export function storeSecret(
  owner: Pick<ServiceContext<unknown>, "namespace" | "from">,
  { id, name, store }: { readonly id: string; readonly name: string; readonly store: BackupStoreOffer },
): ObjectPlan {
  const settings = {
    TYPE: "s3",
    PROVIDER: "Other",
    ENDPOINT: store.endpoint,
    REGION: store.region,
    ACCESS_KEY_ID: store.accessKey,
    SECRET_ACCESS_KEY: store.secretKey,
  };
  const named = Object.entries(settings).map(([key, value]) => [`RCLONE_CONFIG_STORE_${key}`, value] as const);
  const data = { ...Object.fromEntries(named), ...(store.ca === undefined ? {} : { "ca.crt": store.ca }) };
  return opaqueSecret(owner, { id, name, data });
}

interface Mount {
  readonly name: string;
  readonly mountPath: string;
  readonly readOnly?: true;
}

export interface StoreAccess {
  readonly store: BackupStoreOffer;
  /** Of {@link storeSecret}. */
  readonly secret: string;
}

const variable = (name: string, value: string) => ({ name, value });

/**
 * What a container with rclone needs to know the store as `store:`, and the volumes of its pod for that. `optional`: the pod
 * also starts while the Secret is not there yet.
 */
export function storeClient({ store, secret, optional }: StoreAccess & { readonly optional?: boolean }) {
  const mayLack = optional === true ? { optional } : {};
  const ca = store.ca === undefined ? [] : [{ key: "ca.crt", path: "ca.crt" }];
  return {
    env: [
      // It writes a file of settings wherever it finds none, and makes no bucket.
      variable("RCLONE_CONFIG", "/tmp/rclone.conf"),
      variable("RCLONE_S3_NO_CHECK_BUCKET", "true"),
      ...ca.map(() => variable("RCLONE_CA_CERT", "/store/ca.crt")),
    ],
    envFrom: [{ secretRef: { name: secret, ...mayLack } }],
    volumeMounts: [
      { name: "scratch", mountPath: "/tmp" },
      ...ca.map(() => ({ name: "store", mountPath: "/store", readOnly: true })),
    ],
    volumes: [
      { name: "scratch", emptyDir: { sizeLimit: "16Mi" } },
      ...ca.map((item) => ({
        name: "store",
        secret: { secretName: secret, defaultMode: 0o440, items: [item], ...mayLack },
      })),
    ],
  };
}

/** A pod that writes files by one program, and then brings them to a backup store by rclone. */
export interface StoreUpload extends StoreAccess {
  /** What makes the files. */
  readonly make: {
    readonly name: string;
    readonly image: string;
    readonly command: readonly string[];
    readonly env: readonly object[];
    readonly volumeMounts: readonly Mount[];
  };
  /** What brings them: a script for rclone's image, which is told FOLDER and KEEP_DAYS. */
  readonly bring: {
    readonly image: string;
    readonly script: string;
    readonly folder: string;
    readonly keepDays: number;
  };
  /** Where the files are in both containers, and how large they may be together. */
  readonly files: Mount & { readonly sizeLimit: string };
  /** Further volumes, of what makes them. */
  readonly volumes: readonly object[];
  readonly securityContext: object;
  /** Default: that of the namespace. */
  readonly serviceAccountName?: string;
}

function uploadPod({ store, secret, make, bring, files, volumes, securityContext, serviceAccountName }: StoreUpload) {
  const { sizeLimit, ...mount } = files;
  const client = storeClient({ store, secret });
  return {
    restartPolicy: "Never",
    ...(serviceAccountName === undefined ? {} : { serviceAccountName }),
    automountServiceAccountToken: false,
    securityContext,
    initContainers: [{ ...make, volumeMounts: [...make.volumeMounts, mount], ...limited }],
    containers: [
      {
        name: "store",
        image: bring.image,
        command: ["/bin/sh", "-euc", bring.script],
        env: [
          variable("FOLDER", `${store.bucket}/${bring.folder}`),
          variable("KEEP_DAYS", String(bring.keepDays)),
          ...client.env,
        ],
        envFrom: client.envFrom,
        volumeMounts: [mount, ...client.volumeMounts],
        ...limited,
      },
    ],
    volumes: [...volumes, { name: mount.name, emptyDir: { sizeLimit } }, ...client.volumes],
  };
}

interface Schedule {
  readonly name: string;
  readonly namespace: string;
  /** As cron has it, in UTC. */
  readonly schedule: string;
  /** How long a run may take. */
  readonly withinSeconds: number;
}

/** Brings files to a backup store by schedule. It waits for a store at another site until that is linked. */
export function uploadJob({ name, namespace, schedule, withinSeconds }: Schedule, upload: StoreUpload): Manifest {
  return {
    apiVersion: "batch/v1",
    kind: "CronJob",
    metadata: { name, namespace, annotations: whenReachable(upload.store) },
    spec: {
      schedule,
      concurrencyPolicy: "Forbid",
      successfulJobsHistoryLimit: 1,
      failedJobsHistoryLimit: 2,
      jobTemplate: {
        spec: { backoffLimit: 3, activeDeadlineSeconds: withinSeconds, template: { spec: uploadPod(upload) } },
      },
    },
  };
}
