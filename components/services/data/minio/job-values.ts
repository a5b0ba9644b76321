import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { generated, type ObjectPlan, type ServiceContext } from "@isthmus/core";
import type { Account } from "./account.ts";
import { accountsOf, passwordKey } from "./accounts.ts";
import { bucketsOf, type Bucket, type ClaimContext } from "./buckets.ts";
import { peoplePolicies } from "./console.ts";
import { partnersOf } from "./copies.ts";
import type { MinioArgs } from "./schema.ts";

/** Nobody becomes root. */
export const confined = { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } };
/** The chart mounts all that `mc` writes to. */
const job = {
  securityContext: { enabled: true },
  containerSecurityContext: { ...confined, readOnlyRootFilesystem: true },
};

const script = readFileSync(new URL("scripts/settings.sh", import.meta.url), "utf8");
const folder = "/isthmus";
const scriptsOf = (instance: string): string => `${instance}-settings`;

/** What the job runs beside the chart's own scripts. */
export function settingsScript({ instance, namespace, from }: ServiceContext<MinioArgs>): ObjectPlan {
  const metadata = { name: scriptsOf(instance), namespace };
  return {
    id: "settings",
    from,
    manifest: { apiVersion: "v1", kind: "ConfigMap", metadata, data: { "settings.sh": script } },
  };
}

/** What the chart's job makes, and makes again with each upgrade: docs/decisions/0029-buckets-by-the-charts-job.md */
export function jobValues(context: ClaimContext) {
  const buckets = bucketsOf(context);
  const accounts = accountsOf(context);
  return {
    // A bucket with locks refuses MinIO's own force-delete, which asks for no more than leave to delete and takes every version; nothing is locked. It counts
    // when the bucket is made: https://github.com/minio/minio/blob/master/cmd/object-handlers.go (DeleteObjectHandler)
    buckets: buckets.map(({ name, keepDeleted, locked }) => ({
      name,
      policy: "none",
      purge: false,
      versioning: keepDeleted !== undefined,
      objectlocking: locked,
    })),
    policies: [...accounts.map(({ name, statements }) => ({ name, statements })), ...peoplePolicies(context.args)],
    users: accounts.map(({ name, secret }) => ({
      accessKey: name,
      existingSecret: secret,
      existingSecretKey: passwordKey,
      policy: name,
    })),
    makePolicyJob: job,
    makeBucketJob: job,
    ...passwordsOf(accounts),
    ...settingsOf(context, { buckets, accounts }),
  };
}

/**
 * The chart's job leaves an account that exists as it is, whatever its Secret says by now: what comes after it sets the password
 * again. It runs with each upgrade, and so when a password changes.
 * https://github.com/minio/minio/blob/master/helm/minio/templates/_helper_create_user.txt
 */
function passwordsOf(accounts: readonly Account[]) {
  // It stands within double quotes there: none here, and no backslash.
  const commands = accounts.map(
    ({ name, secret }) =>
      `{ echo ${name}; cat /config/secrets/${secret}/${passwordKey}; echo; } | /usr/bin/mc --insecure --config-dir /etc/minio/mc/ admin user add myminio`,
  );
  const fingerprints = accounts.map(({ secret }) => [`isthmus.dev/${secret}`, generated(secret, "fingerprint")]);
  return {
    postJob: {
      securityContext: { enabled: true },
      podAnnotations: {
        // Another text of the script is an upgrade, too.
        "isthmus.dev/settings": createHash("sha256").update(script).digest("hex").slice(0, 12),
        ...Object.fromEntries(fingerprints),
      } as Readonly<Record<string, unknown>>,
    },
    makeUserJob: { ...job, ...(commands.length === 0 ? {} : { exitCommand: commands.join(" && ") }) },
  };
}

/** Also where nobody claims anything any more: the last account goes, too. */
function settingsOf(
  context: ClaimContext,
  { buckets, accounts }: { readonly buckets: readonly Bucket[]; readonly accounts: readonly Account[] },
) {
  const partners = partnersOf(context);
  const sitesOf = (bucket: string) =>
    partners.flatMap(({ site, buckets: had }) => (had.includes(bucket) ? [site] : []));
  const words = [
    ...buckets.map((bucket) => toWord(bucket, sitesOf(bucket.name))),
    "--",
    ...accounts.map(({ name }) => name),
  ];
  return {
    customCommands: [{ command: "ready myminio" }],
    customCommandJob: {
      ...job,
      extraVolumes: [{ name: "settings", configMap: { name: scriptsOf(context.instance) } }],
      extraVolumeMounts: [{ name: "settings", mountPath: folder, readOnly: true }],
      exitCommand: `/bin/sh ${folder}/settings.sh ${words.join(" ")}`,
    },
  };
}

/** As `settings.sh` reads it. MinIO writes `GiB`. */
const toWord = ({ name, keepDeleted, expireAfter, quota, locked }: Bucket, sites: readonly string[]): string =>
  [name, keepDeleted, expireAfter, quota && `${quota}B`, sites.join("+"), ...(locked ? ["locked"] : [])]
    .map((part) => part ?? "")
    .join(",");
