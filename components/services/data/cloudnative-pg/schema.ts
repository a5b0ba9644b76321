import { z } from "zod";
import {
  below,
  restoreTestShape,
  quote,
  refuseNfs,
  shapes,
  withMovedKeys,
  type Finding,
  type ServiceContext,
} from "@isthmus/core";
import { defineRule } from "../rules.ts";
import { followsShape } from "./follows-schema.ts";

const backupMissingRule = defineRule({
  id: "backup-missing",
  severity: "critical",
  summary: "A database that is to be backed up has a backup store.",
  fix: 'Add `services.offsite`, or set `backup` to `{ none: "why nothing backs it up" }`.',
  docs: "docs/reference/services/cloudnative-pg.md",
});

const backup = withMovedKeys(
  z.union([
    z.strictObject({
      at: shapes.timeOfDay
        .default("02:00")
        .describe("When the whole cluster is copied each day, in UTC. Default: 02:00. Excludes none."),
      keep: shapes.days
        .default("30d")
        .describe("How far back it can be restored, to any second, in days. Default: 30d."),
      test: restoreTestShape
        .optional()
        .describe(
          "Restores the archive into scratch space on a schedule, and verifies it. It takes up to `size` of a node's system disk. Default: no test.",
        ),
    }),
    z.strictObject({
      none: z.string().min(1).describe("Why nothing backs this cluster up, for reports. Excludes at and keep."),
    }),
  ]),
  {
    archive: {
      fix: "remove `archive`: each cluster gets an archive of its own when it is made, and keeps the one that it has",
    },
  },
);

const restore = z.strictObject({
  from: shapes.name.describe(
    "The archive to begin with, such as main-20261224-105107: `pulumi stack output databaseArchives` lists them, and each is a folder of the backup store.",
  ),
  until: z.iso
    .datetime({ offset: true, error: 'a time in quotes such as "2026-11-21T08:30:00Z"' })
    // PostgreSQL gives up where its log ends before the time: https://cloudnative-pg.io/documentation/1.30/recovery/#recovery-targets
    .refine(
      (time) => Date.parse(time) < Date.now(),
      "a time that has passed: without it, everything that is there comes back",
    )
    .optional()
    .describe("The point in time to go back to, to the second. Default: the last one that was archived."),
});

const clusterShape = z.strictObject({
  instances: z
    .int()
    .min(1)
    .max(9)
    .default(3)
    .describe(
      "PostgreSQL servers: one leads, the others follow. Default: 3. From 3 on, each commit is on a majority of them before it is acknowledged.",
    ),
  volumes: z
    .enum(["local", "replicated"])
    .optional()
    .describe(
      "local: one copy of each server's volume, on its node; the servers are the copies. replicated: the site's replicated volumes. Default: local from 3 instances on, else replicated. A change only affects servers that are created afterwards.",
    ),
  size: shapes.bytes.default("10Gi").describe("Size of each server's volume. Default: 10Gi. It can grow, not shrink."),
  memory: shapes.bytes.default("512Mi").describe("Memory of each server, as request and limit. Default: 512Mi."),
  cpu: shapes.cpu.default("100m").describe('CPU that each server requests, such as "250m". Default: "100m".'),
  database: z
    .string()
    .regex(/^[a-z_][a-z0-9_]{0,62}$/, "a database's name: lower-case letters, digits and underscores")
    .default("app")
    .describe("The database that is created with the cluster; its owner has the same name. Default: app."),
  image: z
    .string()
    .regex(
      /^[^\s:]+(:\d+)?\/[^\s:]+:(?!latest)[^\s:@]+(@sha256:[0-9a-f]{64})?$/,
      "an image with an exact tag, never latest",
    )
    .optional()
    .describe("The image, for another PostgreSQL version or with extensions. Default: PostgreSQL 18 of CloudNativePG."),
  backup: backup
    .prefault({})
    .describe("Backups to the site's backup store, or {none: reason}. Default: each day, kept 30d."),
  restore: restore
    .optional()
    .describe(
      "Begins with a backup instead of empty. It counts when the cluster is made: one that has data is never restored over. Take it out when that is done.",
    ),
  follows: followsShape
    .optional()
    .describe(
      "Makes it a copy of a cluster at another site, which is read only until it is promoted. To take this away makes it a cluster of its own, for good. Excludes restore.",
    ),
});

const cluster = clusterShape.refine(({ restore, follows }) => restore === undefined || follows === undefined, {
  path: ["restore"],
  error: "nothing beside follows: a copy begins with what the other cluster has",
});

export const cnpgSchema = z.strictObject({
  clusters: z
    .record(shapes.name, cluster)
    .default({})
    .describe("Database clusters by name. Default: none, only the operator runs."),
});

export type CnpgArgs = z.infer<typeof cnpgSchema>;
export type ClusterArgs = CnpgArgs["clusters"][string];

/** The restore test that a cluster asks for. */
export const testOf = ({ backup }: ClusterArgs) => ("none" in backup ? undefined : backup.test);

export type CnpgContext = ServiceContext<CnpgArgs>;

/** A cluster without a backup is one that nobody decided to leave without. */
function withoutBackup({ args, needs, from }: CnpgContext): Finding[] {
  if (needs.find("backupStore") !== undefined) return [];
  return Object.entries(args.clusters)
    .filter(([, { backup }]) => !("none" in backup))
    .map(([name]) => ({
      rule: backupMissingRule.id,
      at: below(from, "clusters", name, "backup"),
      problem: `the database cluster ${quote(name)} is to be backed up, and the site has no backup store`,
      fix: 'add `services.offsite`, or set `backup` to `{ none: "why nothing backs it up" }`',
    }));
}

/** https://www.postgresql.org/docs/18/creating-cluster.html#CREATING-CLUSTER-FILESYSTEM */
const whyNotNfs =
  "an export without sync acknowledges commits before they are written, and a restart of the file server may leave the database corrupt";

export const checkCnpg = (context: CnpgContext): Finding[] => [
  ...withoutBackup(context),
  ...refuseNfs(
    context.needs,
    Object.keys(context.args.clusters).map((name) => ({
      of: `the database cluster ${quote(name)}`,
      at: below(context.from, "clusters", name),
      why: whyNotNfs,
    })),
  ),
];
