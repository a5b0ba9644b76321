import {
  below,
  defineService,
  entryClaim,
  entryPort,
  entryUses,
  fullName,
  generated,
  keptApart,
  nodesOpenTo,
  type Backup,
  type Footprint,
  type ServiceContext,
  type SiteExports,
  type Store,
  type Workload,
} from "@isthmus/core";
import { defaultRegion } from "../backup-bucket.ts";
import { alerts } from "./alerts.ts";
import { dashboard } from "./dashboard.ts";
import { accountFor, accountsOf, accountSecrets, ownersOf } from "./accounts.ts";
import { checkBucketNames } from "./bucket-names.ts";
import { checkCapacity, describeCapacity } from "./capacity.ts";
import { isShared } from "./buckets.ts";
import { consoleAdmits, consoleClaims, consoleSteps, consoleUses, loginAuthority, loginSecret } from "./console.ts";
import { claimsOfCopies, partnersOf } from "./copies.ts";
import { authoritiesOfPartners, copiesObjects, copiesPods, exportedCopies } from "./copies-job.ts";
import { quorumOf } from "./erasure-set.ts";
import { settingsScript } from "./job-values.ts";
import { checkMinio, erasureSetOf, membersBySite, minioSchema, type MinioArgs } from "./schema.ts";
import { minioNames, minioObjects, storePort as port, storeService } from "./objects.ts";
import { release } from "./release.ts";
import { chartNotes } from "./chart-notes.ts";

type Context = ServiceContext<MinioArgs>;

/**
 * The first requests after a node stops answering wait for it: for up to 41 s in our tests (facts/failures/minio.json). Upstream calls that
 * intended: https://github.com/minio/minio/issues/8531
 */
const timeout = "1m";

/**
 * An S3 store inside the site, with a bucket and an account for each claim: of services, and of other sites for their backups.
 *
 * It is here because it is widely known. The capability `objectStore` is what others build on, so that another store can take its place.
 */
export const minio = defineService<MinioArgs>({
  name: "minio",
  summary: "MinIO keeps buckets, and other sites' backups, behind the S3 API.",
  priority: "critical",
  givenUp: {
    // The day of the README's notice. Images ended before that fix: https://github.com/minio/minio/issues/21675
    since: "2026-02-11",
    means:
      "No images and no fixes come any more, and the last image has CVE-2025-62506, by which who has a limited key makes one without its limits.",
    instead:
      "Any other store with the S3 API can take its place, such as a NAS' own, Garage, SeaweedFS or Backblaze B2: `service: external` with `provides: objectStore`.",
    see: "https://github.com/minio/minio/blob/master/README.md",
  },
  schema: minioSchema,
  requires: ({ drives }) => ["certificates", ...(drives === "local-path" ? [] : (["volumes"] as const))],
  claims: (context) => [
    entryClaim(context.args.reach, {
      id: context.instance,
      hostName: context.args.hostName,
      srv: { name: "_https._tcp", port },
      from: below(context.from, "reach"),
    }),
    ...consoleClaims(context),
  ],
  passesOn: claimsOfCopies,
  provides: ["objectStore"],
  check: (context) => [...checkMinio(context), ...checkBucketNames(context), ...checkCapacity(context)],
  offers: (context) => ({ objectStore: offered(context) }),
  grants: (context) => ({
    objectStore: (claim) => {
      const { name, secret } = accountFor(claim, context);
      const { bucket } = claim.ask;
      return { ...offered(context), bucket, accessKey: name, secretKey: generated(secret, "password") };
    },
  }),
  afterwards: (context) => [...describeCapacity(context), ...consoleSteps(context)],
  alerts: () => alerts,
  dashboard,
  scrape: (context) => ({
    pods: { app: "minio", release: context.instance },
    port,
    path: "/minio/v2/metrics/cluster",
    serverName: fullName(storeService(context)),
  }),
  footprint,
  generates: (context) =>
    [minioNames(context.instance).root, ...accountsOf(context).map(({ secret }) => secret)].map((name) => ({
      name,
      kind: "password",
      length: 40,
    })),
  chartNotes,
  charts: (context) => [release(context)],
  objects: (context) => [
    ...minioObjects(context, { ...authoritiesOfPartners(context), ...loginAuthority(context) }),
    ...loginSecret(context),
    ...accountSecrets(context),
    settingsScript(context),
    ...copiesObjects(context),
  ],
  exports: exported,
});

const offered = ({ needs, ...own }: Context) => ({
  endpoint: `https://${fullName(storeService(own))}:${port}`,
  region: defaultRegion,
  ca: needs.get("certificates").ca,
});

function footprint(context: Context): Footprint {
  return {
    workloads: [servers(context)],
    podSecurity: "baseline",
    // Its containers make the buckets, the accounts and what else is set; one after the other makes the policies first.
    hooks: [
      {
        name: `${context.instance}-post-job`,
        controller: "Job",
        requests: { memory: accountsOf(context).length === 0 ? "128Mi" : "384Mi", cpu: "0" },
      },
      ...copiesPods(context),
    ],
  };
}

function servers(context: Context): Workload {
  const { instance, args, site, from } = context;
  const quorum = quorumOf(erasureSetOf(context));
  const members = membersBySite(context);
  const enough = nodesOpenTo(site.topology).length >= (members[site.name] ?? 0);
  return {
    name: "server",
    controller: "StatefulSet",
    members: { perSite: members },
    selector: { app: "minio", release: instance },
    requests: { memory: args.memory, cpu: "100m" },
    sizedBy: [below(from, "memory"), below(from, "members")],
    limits: { memory: twice(args.memory) },
    architectures: ["amd64", "arm64"],
    uses: [
      { capability: "certificates", to: ["start"] },
      // An address of its own is announced; assigning it anew is not needed.
      ...entryUses(args.reach).map((capability) => ({ capability, to: ["read"] }) as const),
      ...(args.drives === "local-path" ? [] : [{ capability: "volumes", to: ["start", "read", "write"] } as const]),
      ...consoleUses(args),
    ],
    reads: { kind: "atLeast", members: quorum.readMembers, timeout },
    writes: { kind: "atLeast", members: quorum.writeMembers, timeout },
    restarts: { by: "itself", within: "3m" },
    tried: {
      as: "minio",
      but: "while a node does not answer, each read takes 10 s, and clients with a shorter timeout fail",
    },
    // With fewer nodes than servers some share a node; then it is the loss of that node that counts.
    runsOn: keptApart({ byNode: enough }),
    stores: driveOf(context),
    // Other sites come by the nodes' own ports, which no policy can tell from others: the store asks everybody for a key.
    admits: [{ port, from: ["anybody"] }, ...consoleAdmits(args)],
    // Servers find one another by name, each by its own.
    reaches: [{ to: `${instance}/server`, port, protocol: "TCP", tls: true, address: "perMember" }],
  };
}

/** What other sites have, too, survives this one; of the rest, what is only here is lost with it. */
function backupOf(context: Context): Backup {
  const own = ownersOf(context).filter(({ by }) => by.site === undefined);
  const alone = own.filter((claim) => !isShared(claim)).map(({ ask }) => ask.bucket);
  if (alone.length > 0) {
    const none = `nothing copies the buckets of this site's services (${alone.join(", ")}): what is only there is lost with it`;
    return { none, lacking: true };
  }
  const [partner] = partnersOf(context);
  if (partner === undefined)
    return { none: "it holds copies of other sites' data, and these sites still have what was copied" };
  const { site } = partner;
  // It does not wait for the other store, and hands each change on at once.
  return { by: "MinIO itself", to: `the object store at ${site}`, at: site, every: "1m" };
}

function driveOf(context: Context): Store {
  const { args, needs, from } = context;
  const backup = backupOf(context);
  const common = {
    what: `a drive of the erasure set, one of ${args.drivesPerMember} of each server`,
    size: args.size,
    volumes: args.drivesPerMember,
    sizedBy: [below(from, "size"), below(from, "drivesPerMember")],
    backup,
  };
  if (args.drives === "local-path") {
    return { ...common, storageClass: "local-path", moves: "nowhere", freedFromDeadNode: false };
  }
  const volumes = needs.get("volumes");
  if (args.drives === "local" && volumes.onNode !== undefined) {
    return { ...common, storageClass: volumes.onNode, moves: "nowhere", freedFromDeadNode: volumes.freedFromDeadNode };
  }
  return {
    ...common,
    storageClass: volumes.withoutBackup ?? volumes.storageClass,
    moves: volumes.moves,
    freedFromDeadNode: volumes.freedFromDeadNode,
  };
}

function twice(memory: MinioArgs["memory"]): MinioArgs["memory"] {
  return `${Number(memory.slice(0, -2)) * 2}${memory.slice(-2) as "Mi" | "Gi" | "Ti"}`;
}

function exported(context: Context): Partial<SiteExports> {
  const { args, needs } = context;
  const accounts = ownersOf(context).flatMap((claim) => {
    const { name, secret } = accountFor(claim, context);
    const { site } = claim.by;
    if (site === undefined) return [];
    return [[site, { bucket: claim.ask.bucket, accessKey: name, secretKey: generated(secret, "password") }] as const];
  });
  return {
    objectStore: {
      // By name: the other site's cluster resolves it itself, to every address that answers.
      endpoint: `https://${args.hostName}:${entryPort(args.reach, port)}`,
      ca: needs.get("certificates").ca,
      accounts: Object.fromEntries(accounts),
      ...exportedCopies(context),
    },
  };
}
