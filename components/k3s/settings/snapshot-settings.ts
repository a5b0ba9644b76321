import { isSchedule, longestPause, storePlace } from "@isthmus/core";
import { z } from "zod";
import { certificates } from "./certificates.ts";

/** Server and agent tokens, by generation. */
export const tokens = z
  .strictObject({
    generation: z
      .int()
      .min(1)
      .default(1)
      .describe(
        "Raise it by one to rotate the tokens: servers restart one by one, then agents. This cannot be undone. Default: 1.",
      ),
    keepFrom: z
      .int()
      .min(1)
      .default(1)
      .describe(
        "The oldest generation whose server token is kept: a snapshot can only be restored with the token from when it was taken. Raise it when no snapshot is that old any more. Default: 1, all are kept.",
      ),
  })
  .refine(({ generation, keepFrom }) => keepFrom <= generation, {
    path: ["keepFrom"],
    message: "must be `generation` or less: the token in use is always kept",
  })
  .prefault({});

/** As k3s gives it to its client of S3, which adds `https://` (`etcd-s3-endpoint`): host and port, nothing else. */
const endpoint = z
  .string()
  .refine((text) => !text.includes("://"), "only the host, without the beginning of a URL, such as s3.example.org:9000")
  .refine((text) => !text.includes("/"), "only the host: bucket and folder have keys of their own")
  .regex(
    /^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*|\[[0-9a-f:.]+\])(:[1-9][0-9]{0,4})?$/i,
    "a host such as s3.example.org or 10.0.20.5:9000",
  );

/** https://docs.aws.amazon.com/AmazonS3/latest/userguide/bucketnamingrules.html, which other stores have taken over. */
const bucket = z
  .string()
  .regex(
    /^(?!.*\.\.)[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/,
    "a bucket's name: 3 to 63 of a-z, 0-9, - and ., with a letter or digit at both ends",
  );

/** Snapshots of etcd: when, how many, and where else. */
export const snapshots = z
  .strictObject({
    schedule: z
      .string()
      .refine(isSchedule, "a schedule in cron's form, five fields in numbers, such as 0 */6 * * *")
      .refine(
        (text) => !isSchedule(text) || longestPause(text) !== undefined,
        "must name a day that its months have: this one never occurs",
      )
      .default("0 */6 * * *")
      .describe("When every server takes a snapshot of etcd, in cron's format. Default: every 6 hours."),
    retention: z
      .int()
      .min(1)
      .default(28)
      .describe("How many snapshots of each name are kept on each server's disk. Default: 28, a week."),
    s3: z
      .strictObject({
        endpoint: endpoint.describe("Host of the object store, with port if it is not 443."),
        bucket: bucket.describe("An existing bucket."),
        region: z
          .string()
          .regex(/^[a-z0-9]+(-[a-z0-9]+)*$/i, "a region such as us-east-1 or eu-central-003")
          .default("us-east-1")
          .describe("Region. Default: us-east-1."),
        ca: certificates
          .optional()
          .describe(
            "Certificate of the object store's CA, in PEM form. A change restarts the servers one by one. Default: those of the servers.",
          ),
        ...storePlace,
        folder: z
          .string()
          .regex(/^[\w.-]+(\/[\w.-]+)*$/, "a folder such as site-a or clusters/site-a")
          .describe("Folder in the bucket. Each cluster needs its own, so that their snapshots do not mix."),
        retention: z
          .int()
          .min(1)
          .default(84)
          .describe(
            "How many snapshots of each name are kept there, of all servers together. Default: 84, a week of three servers.",
          ),
      })
      .optional()
      .describe(
        "An object store for snapshots, outside the cluster. Its keys are secrets of the stack. Default: on the servers' disks only.",
      ),
  })
  .prefault({});
