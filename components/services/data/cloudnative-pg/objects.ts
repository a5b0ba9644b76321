import { below, whenReachable, type ObjectPlan } from "@isthmus/core";
import { archiving, backupObjects, clustersWithStore, type Backed } from "./backups.ts";
import { beginning, beginsWith } from "./beginning.ts";
import { certificatesOf, databaseObjects, serverCertificate } from "./databases.ts";
import { copying, sourceObjects } from "./copies.ts";
import type { ClusterArgs, CnpgContext } from "./schema.ts";
import { barmanRelease, clusterWorkloadName } from "./names.ts";
import { restoreTests } from "./restore-test.ts";
import { preloadedIn } from "./vectorchord.ts";
import { clusterPlaces, synchronousFollowers } from "./workloads.ts";
import { images } from "../pins.ts";

export function cnpgObjects(context: CnpgContext): ObjectPlan[] {
  const stored = new Map(clustersWithStore(context).map((one) => [one.name, one]));
  return [
    ...serverCertificate(context),
    ...Object.entries(context.args.clusters).map(([name, settings]) =>
      clusterObject(context, { name, settings, stored: stored.get(name) }),
    ),
    ...backupObjects(context),
    ...restoreTests(context),
    ...sourceObjects(context),
    ...databaseObjects(context),
  ];
}

interface Cluster {
  readonly name: string;
  readonly settings: ClusterArgs;
  readonly stored: Backed | undefined;
}

function clusterObject(context: CnpgContext, { name, settings, stored }: Cluster): ObjectPlan {
  const { instance, namespace, from } = context;
  const followers = synchronousFollowers(settings.instances);
  const certificates = certificatesOf(context, name);
  const waits = settings.restore !== undefined && stored !== undefined;
  return {
    id: `cluster-${name}`,
    after: [
      `release/${instance}`,
      `release/${barmanRelease(instance)}`,
      ...(stored === undefined ? [] : [`object/object-store-${name}`]),
      ...(settings.follows === undefined ? [] : [`object/source-${name}`]),
      ...("certificates" in certificates ? ["object/server-certificate"] : []),
    ],
    from: below(from, "clusters", name),
    pods: { [clusterWorkloadName(name)]: clusterPlaces(context, settings) },
    ...beginsWith(context, name, settings),
    manifest: {
      apiVersion: "postgresql.cnpg.io/v1",
      kind: "Cluster",
      metadata: { name, namespace, ...(waits ? { annotations: whenReachable(stored.store) } : {}) },
      spec: {
        imageName: settings.image ?? images.postgresql,
        enableSuperuserAccess: false,
        enablePDB: true,
        ...beginning(name, settings),
        ...copying(context, name, settings),
        ...certificates,
        postgresql: {
          // The operator's own CA signs the servers' certificates; nobody gets in without TLS.
          pg_hba: ["hostnossl all all all reject"],
          ...preloadedIn(context, name),
          ...(followers === 0 ? {} : { synchronous: synchronous(followers) }),
        },
        // Metrics without a CRD of somebody else's: Prometheus finds pods by these annotations.
        inheritedMetadata: { annotations: { "prometheus.io/scrape": "true", "prometheus.io/port": "9187" } },
        ...(stored === undefined ? {} : archiving(stored)),
      },
    },
  };
}

/** Writing stops rather than losing a commit that was acknowledged. */
function synchronous(followers: number) {
  return { method: "any", number: followers, dataDurability: "required", failoverQuorum: true };
}
