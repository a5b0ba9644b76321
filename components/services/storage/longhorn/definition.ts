import {
  below,
  defineService,
  type Claim,
  type ClaimContext,
  type Backup,
  type Footprint,
  type VolumesOffer,
} from "@isthmus/core";
import {
  defaultRequest,
  hasOnNode,
  longhornSchema,
  nodesWithVolumes,
  storageClasses,
  type Context,
  type LonghornArgs,
} from "./schema.ts";
import { alerts } from "./alerts.ts";
import { dashboard } from "./dashboard.ts";
import { check } from "./checks.ts";
import { factsOf, granted } from "./classes.ts";
import { longhornObjects } from "./objects.ts";
import { longhornHostAccess, longhornPermissions } from "./privileges.ts";
import { longhornRelease } from "./release.ts";
import { longhornWorkloads } from "./workloads.ts";
import { chartNotes } from "./chart-notes.ts";

/** Block storage out of the nodes' own disks. Facts: https://longhorn.io/docs/1.12.1/ */
export const longhorn = defineService<LonghornArgs>({
  name: "longhorn",
  summary: "Longhorn keeps copies of each volume on several nodes of the site and backs them up each day.",
  priority: "system",
  schema: longhornSchema,
  requires: () => [],
  wants: () => ["backupStore"],
  claims,
  provides: ["volumes"],
  check,
  offers: (context) => ({ volumes: offerOf(context) }),
  grants: (context) => ({ volumes: (claim) => granted(context, claim, offerOf(context)) }),
  alerts: () => alerts,
  dashboard,
  scrape: () => ({ pods: { app: "longhorn-manager" }, port: 9500, path: "/metrics", throughProxy: true }),
  footprint,
  privileges: ({ namespace }) => ({ permissions: longhornPermissions(namespace), hostAccess: longhornHostAccess }),
  chartNotes,
  charts: (context) => [longhornRelease(context)],
  objects: longhornObjects,
  afterwards,
});

const offerOf = (context: Context): VolumesOffer => ({
  storageClass: storageClasses.usual,
  replicas: context.args.replicas,
  moves: "site",
  // The setting nodeDownPodDeletionPolicy deletes pods of dead nodes.
  freedFromDeadNode: true,
  architectures: ["amd64", "arm64"],
  backup: backupOf(context),
  withoutBackup: storageClasses.withoutBackup,
  ...(hasOnNode(context.args) ? { onNode: storageClasses.onNode } : {}),
});

function backupOf({ args, needs }: Context): Backup | undefined {
  const store = needs.find("backupStore");
  if (store === undefined) return undefined;
  const { place, at } = store;
  return { by: "Longhorn recurring backup", to: place, at, every: "1d", keeps: `${args.backups.keep} backups` };
}

function footprint(context: Context): Footprint {
  // Managers and instance managers mount folders and devices of the host.
  return {
    workloads: longhornWorkloads(context),
    podSecurity: "privileged",
    // Nodes mount volumes for several pods at once from these, by NFS: https://longhorn.io/docs/1.12.1/nodes-and-volumes/volumes/rwx-volumes/
    admits: [
      { name: "share-manager", selector: { "longhorn.io/component": "share-manager" }, port: 2049, from: ["nodes"] },
    ],
    hooks: ["pre-upgrade", "post-upgrade", "uninstall"].map((moment) => ({
      name: `longhorn-${moment}`,
      controller: "Job",
      requests: defaultRequest,
    })),
    storageClasses: factsOf(context),
  };
}

function claims({ instance, args, from }: ClaimContext<LonghornArgs>): Claim[] {
  if (args.ui === undefined) return [];
  return [
    {
      capability: "ingress/private",
      id: `${instance}-ui`,
      ask: {
        host: args.ui.hostName,
        hasLogin: false,
        backend: { service: "longhorn-frontend", port: 80, scheme: "http" },
      },
      from: below(from, "ui", "hostName"),
    },
  ];
}

function afterwards(context: Context): string[] {
  const { instance, args } = context;
  const machines = nodesWithVolumes(context).filter(({ host, name, machine }) => host === name && !machine?.prepared);
  return [
    ...(machines.length === 0
      ? []
      : [
          beforehand(
            instance,
            machines.map(({ name }) => name),
          ),
        ]),
    ...(args.allowUninstall
      ? [`allowUninstall is set: removing ${instance} deletes every volume of the site. Unset it when you are done.`]
      : []),
  ];
}

/** VMs of ours bring it along: https://longhorn.io/docs/1.12.1/deploy/install/#installation-requirements */
const beforehand = (instance: string, machines: readonly string[]): string =>
  `before the first up: ${instance} needs open-iscsi on ${machines.join(", ")}: sudo apt-get install open-iscsi nfs-common && sudo systemctl enable --now iscsid`;
