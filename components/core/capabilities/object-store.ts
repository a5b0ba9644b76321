import { z } from "zod";
import { shapes } from "../shapes.ts";
import { defineCapability } from "./define.ts";

interface ObjectStoreOffer {
  /** URL of the S3 API. */
  readonly endpoint: string;
  readonly region: string;
  /** PEM of the CA that signed its certificate; absent where the public CAs do. */
  readonly ca?: unknown;
  /** Whether a bucket's name stands in the path, and not before the host's name. Absent: both are answered. */
  readonly pathStyle?: true | undefined;
  /** A site, or a place outside of all in words. Absent: in the cluster of who uses it. */
  readonly standsAt?: string | undefined;
}

export const bucketName = z
  .string()
  .regex(/^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/, "a bucket's name: 3 to 63 lower-case letters, digits, dots and hyphens");

const claim = z.strictObject({
  bucket: bucketName.describe("The bucket, which nothing else uses."),
  keepDeleted: z
    .int()
    .min(1)
    .max(3650)
    .optional()
    .describe("Days for which deleted and overwritten objects can be brought back. Default: they are gone at once."),
  expireAfter: z
    .int()
    .min(1)
    .max(3650)
    .optional()
    .describe("Days after which everything in it is deleted by itself, such as old logs. Default: it stays."),
  quota: shapes.bytes.optional().describe("How much it may hold, such as 50Gi. Default: as much as there is room."),
  expected: shapes.bytes
    .optional()
    .describe(
      "How much it is expected to hold, such as 50Gi. Preview checks that MinIO has room for all that state it; it is no limit. Default: not counted.",
    ),
  alsoAt: z
    .array(shapes.name)
    .optional()
    .describe(
      "Other sites whose object store has all of it, too, such as [site-b]: each goes on without the others, and hands on what changes. Default: none.",
    ),
});

export interface BucketGrant extends ObjectStoreOffer {
  readonly bucket: string;
  readonly accessKey: unknown;
  readonly secretKey: unknown;
}

/** What other sites read of it: a bucket and an account for each site that keeps its backups here. */
export interface ObjectStoreExport {
  readonly endpoint: string;
  readonly ca: unknown;
  readonly accounts: Readonly<Record<string, { bucket: string; accessKey: string; secretKey: unknown }>>;
  /** Accounts of sites that have buckets in common with this one. Absent: none has. */
  readonly copies?: Readonly<Record<string, { accessKey: string; secretKey: unknown }>> | undefined;
}

const offer: ObjectStoreOffer = { endpoint: "https://minio.minio.svc:9000", region: "us-east-1" };
const granted: BucketGrant = {
  ...offer,
  bucket: "photos",
  accessKey: "photos",
  secretKey: { $generated: "minio-bucket-photos", part: "password" },
};

/** Buckets behind the S3 API. */
export const objectStore = defineCapability({
  name: "objectStore",
  summary: "buckets behind the S3 API",
  claim,
  // As AWS' own programs and most others know them: https://docs.aws.amazon.com/sdkref/latest/guide/environment-variables.html
  entries: ({ endpoint, region, bucket, accessKey, secretKey, ca, pathStyle }: BucketGrant) => ({
    type: "s3",
    uri: endpoint,
    bucket,
    AWS_ENDPOINT_URL: endpoint,
    AWS_REGION: region,
    AWS_ACCESS_KEY_ID: accessKey,
    AWS_SECRET_ACCESS_KEY: secretKey,
    ...(pathStyle === undefined ? {} : { "path-style": "true" }),
    ...(ca === undefined ? {} : { "ca.crt": ca }),
  }),
  example: { offer, claim: { bucket: "photos" }, grant: granted },
});
