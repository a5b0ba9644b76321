import { z } from "zod";
import { count, list, mebibytes, nodeName, says } from "./document-words.ts";

const amounts = {
  cpu: z.number().describe("CPU, in thousandths of a core."),
  memory: mebibytes("Memory."),
};

const architecture = z.enum(["amd64", "arm64"]).describe("Its CPU architecture.");

const taint = z.strictObject({
  key: says("The taint's key."),
  value: says("Its value. Absent: none.").optional(),
  effect: z
    .enum(["NoSchedule", "PreferNoSchedule", "NoExecute"])
    .describe("What happens to pods that do not tolerate it."),
});

const vm = z.strictObject({
  id: z.int().describe("Its id in Proxmox."),
  image: says("URL of the cloud image that it starts from."),
  cards: z
    .array(
      z.strictObject({
        bridge: says("The bridge of its host."),
        vlan: z.int().describe("Its VLAN tag there. Absent: none.").optional(),
        address: says("Its address there, with the prefix' length. Absent: none.").exactOptional(),
      }),
    )
    .describe("Its network cards, the one with the default route first."),
  disks: z
    .array(z.strictObject({ datastore: says("The storage of Proxmox that it is on."), size: mebibytes("Its size.") }))
    .describe("Its disks, the one with the operating system first."),
  backup: z
    .strictObject({
      storage: says("The Proxmox storage that backups go to."),
      schedule: says("When they are taken, in the host's time zone."),
      keep: z.record(z.string(), z.string()).describe("How many are kept, such as keep-daily: 7."),
    })
    .exactOptional()
    .describe("Its backup job. Absent: none."),
  snapshotBeforeUpdate: z.boolean().exactOptional().describe("Whether update-os takes a snapshot first. Absent: no."),
  neverRestored: says("Why it must not run again from a snapshot or backup. Absent: it may.").exactOptional(),
});

export const node = z.strictObject({
  name: nodeName,
  role: z.enum(["server", "agent"]).describe("server: control plane and etcd voter; agent: runs pods only."),
  architecture,
  host: says("The physical host that it stands on; itself where it is no VM."),
  ...amounts,
  address: says("Its address on the site's own network."),
  network: says("The network that this address is in.").exactOptional(),
  alsoIn: z
    .array(
      z.strictObject({
        network: says("The network's name."),
        address: says("Its address there. Absent: none.").exactOptional(),
      }),
    )
    .describe("Further networks that it has an interface in."),
  overlayAddress: says("Its address on the overlay, by which other sites reach it.").exactOptional(),
  labels: z.record(z.string(), z.string()).describe("All its labels."),
  taints: z.array(taint).describe("What keeps pods off it."),
  vm: vm.exactOptional().describe("What Proxmox is told of it. Absent: it is a machine that is there."),
  files: z
    .array(
      z.strictObject({
        path: says(
          "Where it is on the node; user-data.yaml and meta-data.yaml are what cloud-init is told, prepare.env is how a machine is prepared.",
        ),
        content: says("What it holds, secrets masked."),
      }),
    )
    .describe("Files that are written there."),
});

const backup = z.union([
  z.strictObject({
    by: says("What makes the backups."),
    to: says("Where they are."),
    at: says("The site that this stands at. Absent: outside of all sites.").optional(),
    every: says("How often there is one, such as 1d."),
    newest: says("How far back the newest that it holds may be. Absent: as far as one is from the next.").optional(),
    keeps: says("How long they are kept.").optional(),
  }),
  z.strictObject({ none: says("Why nothing backs it up.") }),
]);

const workload = z.strictObject({
  name: says("Its name in the service."),
  controller: z
    .enum(["Deployment", "StatefulSet", "DaemonSet", "operator", "host"])
    .describe("What runs its pods: a controller of Kubernetes, an operator, or the host itself."),
  members: count("How many there are. Absent: one on each of its nodes.").exactOptional(),
  nodes: list("Nodes whose labels, taints and architecture permit its pods."),
  requests: z.strictObject(amounts).describe("What each member sets aside."),
  limits: z.strictObject({ memory: amounts.memory }).describe("What each member may have at most."),
  stores: z
    .array(
      z.strictObject({
        what: says("What is stored."),
        size: mebibytes("Size of each volume."),
        volumes: count("How many of them each member has."),
        storageClass: says("Their StorageClass. Absent: a disk of the node itself.").exactOptional(),
        backup: backup.describe("What backs it up, or why nothing does."),
      }),
    )
    .describe("What each member stores."),
});

export const service = z.strictObject({
  name: says("Its name at the site."),
  service: says("Which service of the catalogue it is."),
  namespace: says("Its Kubernetes namespace."),
  uses: z.record(z.string(), z.string()).describe("For each capability that it uses, the service that provides it."),
  workloads: z.array(workload).describe("Its pods, by what runs them."),
});

export const object = z.strictObject({
  service: says("The service that it belongs to."),
  manifest: z
    .looseObject({
      apiVersion: says("Group and version of its kind."),
      kind: says("Its kind."),
      metadata: z.looseObject({ name: says("Its name.") }).describe("Name, namespace, labels and annotations."),
    })
    .describe("The object as it is registered, secrets masked."),
});

export const route = z.strictObject({
  host: says("The name under which it is reached."),
  aliases: list("Further names that lead to the same."),
  exposure: z.enum(["public", "private"]).describe("Whether the internet reaches it, or the site's own networks."),
  service: says("The service that it leads to."),
  ingress: says("The service that serves it."),
  addresses: list("Where its name leads."),
  hasLogin: z.boolean().describe("Whether the service asks who is there; otherwise its ingress has to."),
});

export const address = z.strictObject({
  service: says("Whose it is."),
  address: says("The address that the load balancer answers for."),
  pool: says("The pool that it is from.").exactOptional(),
  hostName: says("Its name.").exactOptional(),
});

export const nodePort = z.strictObject({
  service: says("Whose it is."),
  port: z.int().describe("The port that every node has for it."),
  network: z.enum(["overlay", "site"]).describe("By which of their addresses nodes are reached there."),
  hostName: says("The name that DNS gives these addresses."),
});

export const promise = z.strictObject({
  service: says("The service, or kubernetes."),
  loss: says("The kind of failure that it has to survive without manual action."),
  within: says("How soon it has to serve again, such as 20m. Absent: whenever it does.").exactOptional(),
});

export const overlay = z.strictObject({
  joins: list("Machines that join it by themselves."),
  controller: says("The one that is the controller of the whole network.").exactOptional(),
});

export type PreviewedOverlay = z.output<typeof overlay>;
export type PreviewedNode = z.output<typeof node>;
export type PreviewedWorkload = z.output<typeof workload>;
export type PreviewedService = z.output<typeof service>;
export type PreviewedObject = z.output<typeof object>;
export type PreviewedRoute = z.output<typeof route>;
export type PreviewedAddress = z.output<typeof address>;
export type PreviewedNodePort = z.output<typeof nodePort>;
export type PreviewedPromise = z.output<typeof promise>;
