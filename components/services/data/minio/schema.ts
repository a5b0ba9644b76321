import { z } from "zod";
import {
  below,
  entryShape,
  movedToReach,
  shapes,
  withMovedKeys,
  type Finding,
  type ServiceContext,
} from "@isthmus/core";
import { maximumDrives, quorumOf, usualParity, type ErasureSet } from "./erasure-set.ts";
import { defineRule } from "../rules.ts";

const storageClassMissingRule = defineRule({
  id: "storage-class-missing",
  severity: "high",
  summary: "Every StorageClass that is asked for exists.",
  fix: "Set `drives` to `local`, or, without Longhorn, take `local-storage` out of `kubernetes.disable`.",
  docs: "docs/reference/services/minio.md",
});

const stretchedObjectStoreRule = defineRule({
  id: "stretched-object-store",
  severity: "critical",
  summary: "The drives of one erasure set are at one site.",
  fix: "Set `members` to a number at each site, and add `services.offsite` there, so that each keeps the other's backups.",
  docs: "docs/reference/services/minio.md",
  needsWhole: [],
});

const erasureSetSizeRule = defineRule({
  id: "erasure-set-size",
  severity: "high",
  summary: "An erasure set has a number of drives that MinIO supports.",
  fix: "Change `members` or `drivesPerMember`.",
  docs: "docs/reference/services/minio.md",
  needsWhole: [],
});

const erasureSetParityRule = defineRule({
  id: "erasure-set-parity",
  severity: "high",
  summary: "Parity is at most half of the drives.",
  fix: "Set `parity` to half of the drives or less.",
  docs: "docs/reference/services/minio.md",
  needsWhole: [],
});

const fields = z.strictObject({
  members: z
    .union([z.int().min(1).max(maximumDrives), z.record(shapes.name, z.int().min(1).max(maximumDrives))])
    .default(3)
    .describe(
      "MinIO servers at this site. Default: 3. Each runs on a node of its own, if there are enough nodes. A set stretched over sites ({site-a: 2, site-b: 2}) is refused, with the reason.",
    ),
  drivesPerMember: z
    .int()
    .min(1)
    .max(maximumDrives)
    .default(2)
    .describe(
      "Drives of each server. Default: 2. There must be 4 to 16 in all; 3 servers with 2 each can lose one of the servers.",
    ),
  size: shapes.bytes.default("50Gi").describe("Size of each drive. Default: 50Gi. It cannot shrink."),
  parity: z
    .int()
    .min(1)
    .max(maximumDrives / 2)
    .optional()
    .describe(
      "Drives that may be lost without losing data. Default: MinIO's own choice (2 of 4, 3 of 6, 4 of 8 and more).",
    ),
  drives: z
    .enum(["local", "volumes", "local-path"])
    .default("local")
    .describe(
      "local: the site's volumes with one replica, on the node of their server; MinIO restores a lost one itself. volumes: the site's replicated volumes, which take three times the space. local-path: k3s' own, a folder of the node. Default: local. It cannot be changed later, as Kubernetes refuses that.",
    ),
  memory: shapes.bytes
    .default("512Mi")
    .describe("Memory that each server requests; its limit is twice as much. Default: 512Mi."),
  reach: entryShape.describe(
    "Where the S3 API is reached: { network: overlay, port: 30010 }, or { pool: private, address: 10.0.20.212 } (port 9000) if no other site keeps its backups here.",
  ),
  hostName: shapes.hostName.describe("The name of the S3 API, such as s3.site-a.home.arpa."),
  keepDeleted: z
    .int()
    .min(1)
    .max(3650)
    .default(30)
    .describe("For how many days deleted and overwritten objects of backups can be restored. Default: 30."),
  login: z
    .strictObject({
      hostName: shapes.hostName.describe("The console's name at the private ingress, such as minio.site-a.home.arpa."),
      admins: z.array(shapes.loginGroup).min(1).describe("Groups whose people administer it, with all buckets."),
    })
    .optional()
    .describe(
      "Turns its web console on, where people log in with their account of the site: { hostName: minio.site-a.home.arpa, admins: [admins] }. Default: it has no console.",
    ),
});

export const minioSchema = withMovedKeys(fields, movedToReach);

export type MinioArgs = z.infer<typeof minioSchema>;
type Context = Pick<ServiceContext<MinioArgs>, "args" | "site" | "from">;

/** Servers by site. */
export function membersBySite({ args, site }: Pick<Context, "args" | "site">): Readonly<Record<string, number>> {
  return typeof args.members === "number" ? { [site.name]: args.members } : args.members;
}

export function erasureSetOf(context: Pick<Context, "args" | "site">): ErasureSet {
  const members = Object.values(membersBySite(context)).reduce((sum, count) => sum + count, 0);
  const { drivesPerMember, parity } = context.args;
  return { members, drivesPerMember, parity: parity ?? usualParity(members * drivesPerMember) };
}

/** What a person must know before a set like this is built. */
export function checkMinio(context: Context): Finding[] {
  return [...stretched(context), ...drivesInAll(context), ...parityInBounds(context), ...localPathAtHand(context)];
}

/** A claim of a StorageClass that there is not waits for ever. */
function localPathAtHand({ args, site, from }: Context): Finding[] {
  if (args.drives !== "local-path" || site.kubernetes.localStorage) return [];
  return [
    {
      rule: storageClassMissingRule.id,
      at: below(from, "drives"),
      problem: "drives: local-path is k3s' own storage, and kubernetes.disable has local-storage",
      fix: "with `services.longhorn`, set `drives` to `local`; without it, take `local-storage` out of `kubernetes.disable`",
    },
  ];
}

function stretched(context: Context): Finding[] {
  const { args, site, from } = context;
  if (typeof args.members === "number") return [];
  const bySite = membersBySite(context);
  const set = erasureSetOf(context);
  const quorum = quorumOf(set);
  const losses = Object.entries(bySite).map(([name, count]) => {
    const left = (set.members - count) * set.drivesPerMember;
    const verdict =
      left < quorum.readDrives
        ? "all data is out of reach"
        : left < quorum.writeDrives
          ? "read-only, deletes fail too"
          : "it goes on";
    return `${name} lost leaves ${left}: ${verdict}`;
  });
  const drives = set.members * set.drivesPerMember;
  return [
    {
      rule: stretchedObjectStoreRule.id,
      at: below(from, "members"),
      problem: `members ${JSON.stringify(args.members)} stretches one set over sites. EC:${set.parity} on ${drives} drives reads with ${quorum.readDrives} and writes with ${quorum.writeDrives}; ${losses.join("; ")}. Besides, each write waits for servers of both sites, which MinIO supports with low latency alone (https://github.com/minio/minio/issues/10269), and each site has a cluster of its own, within which its servers find each other`,
      fix: `set \`members\` to \`${Math.max(4, bySite[site.name] ?? 0)}\`, in the stack file of each site, and add \`services.offsite\` there with the other site as \`peer\`: each keeps the other's backups. A claim of a bucket that both need says alsoAt`,
    },
  ];
}

function drivesInAll(context: Context): Finding[] {
  const { args, from } = context;
  const { members, drivesPerMember } = erasureSetOf(context);
  const drives = members * drivesPerMember;
  if (drives >= 4 && drives <= maximumDrives) return [];
  return [
    {
      rule: erasureSetSizeRule.id,
      at: below(from, drives < 4 ? "members" : "drivesPerMember"),
      problem: `${members} × ${args.drivesPerMember} (members × drivesPerMember) makes ${drives === 1 ? "1 drive" : `${drives} drives`}, and an erasure set has 4 to ${maximumDrives}`,
      fix:
        drives < 4
          ? "raise `members` or `drivesPerMember` until there are at least 4 drives"
          : `lower \`members\` or \`drivesPerMember\` until there are at most ${maximumDrives} drives`,
    },
  ];
}

function parityInBounds(context: Context): Finding[] {
  const { members, drivesPerMember, parity } = erasureSetOf(context);
  const most = Math.floor((members * drivesPerMember) / 2);
  if (parity <= most || most === 0) return [];
  return [
    {
      rule: erasureSetParityRule.id,
      at: below(context.from, "parity"),
      problem: `parity ${parity} is more than half of ${members * drivesPerMember} drives`,
      fix: `set \`parity\` to \`${most}\` or less`,
    },
  ];
}
