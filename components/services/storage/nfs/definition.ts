import { below, defineService, refuseChoices, wholeNamespace, type Offers, type StatedHostAccess } from "@isthmus/core";
import { nfsRelease } from "./release.ts";
import { schema, type Args, type Context } from "./schema.ts";
import { workloads } from "./workloads.ts";

/** Folders on a file server: https://github.com/kubernetes-csi/csi-driver-nfs/blob/v4.13.4/docs/driver-parameters.md */
export const nfs = defineService<Args>({
  name: "nfs",
  summary: "Volumes are folders of a share on a file server, which several nodes mount at once.",
  priority: "system",
  schema,
  requires: () => [],
  provides: ["sharedVolumes", "volumes"],
  // Most who need such volumes have databases.
  notAdvised: ["volumes"],
  providing: ({ volumes }) => (volumes ? ["sharedVolumes", "volumes"] : ["sharedVolumes"]),
  check: refuseChoices,
  offers,
  footprint: (context) => ({ workloads: workloads(context), podSecurity: "privileged" }),
  privileges: () => ({
    permissions: [
      {
        subject: "csi-nfs-controller-sa",
        in: "cluster",
        may: ["read Secrets", "write PersistentVolumes"],
        why: "it makes the volume of each claim; a StorageClass may name a Secret with options for that",
      },
    ],
    hostAccess,
  }),
  watched: wholeNamespace,
  charts: (context) => [nfsRelease(context)],
  objects: () => [],
});

function offers({ args, from }: Context): Offers {
  const [storageClass = ""] = Object.keys(args.shares);
  const { backedUpBy: to } = args;
  const common = {
    storageClass,
    moves: "site",
    ...(to === undefined ? {} : { backup: { by: "the file server", to, every: "1d" } as const }),
  } as const;
  if (!args.volumes) return { sharedVolumes: common };
  const volumes = {
    ...common,
    replicas: 1,
    // Another node mounts it while the dead one still does; but a StatefulSet waits for its pod to be deleted.
    freedFromDeadNode: false,
    architectures: ["amd64", "arm64"],
    onNfs: below(from, "volumes"),
  } as const;
  return { sharedVolumes: common, volumes };
}

const mounts = ["hostNetwork", "privileged", "capability SYS_ADMIN", "hostPath /var/lib/kubelet/pods"] as const;

const hostAccess: readonly StatedHostAccess[] = [
  { pods: "controller", has: mounts, why: "it mounts a share to make the folder of a claim there" },
  {
    pods: "node",
    has: mounts,
    why: "it mounts shares for the pods of its node, and they stay mounted when it is changed",
  },
  {
    pods: "node",
    has: [
      "hostPath /var/lib/kubelet/plugins/csi-nfsplugin",
      "hostPath /var/lib/kubelet/plugins_registry",
      "hostPort 19809",
    ],
    why: "the kubelet finds it by a socket, and asks at its own address whether it is well",
  },
];
