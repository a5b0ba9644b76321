import type { Bytes, Cpu } from "./quantity.ts";
import type { SourcePath } from "./source-path.ts";

export const allArchitectures = ["amd64", "arm64"] as const;
export type Architecture = (typeof allArchitectures)[number];
/** `server`: control plane and etcd voter. `agent`: runs pods only. */
export type NodeRole = "server" | "agent";

export interface Taint {
  readonly key: string;
  readonly value?: string | undefined;
  readonly effect: "NoSchedule" | "PreferNoSchedule" | "NoExecute";
}

export const controlPlaneTaint: Taint = { key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" };

/** A disk of a node, as the stack files state it. */
export interface NodeDisk {
  /** Where it is mounted; `/` is the disk with the operating system. */
  readonly mountPath: string;
  readonly size: Bytes;
  /** What Longhorn chooses it by, such as `nvme`. Default: none. */
  readonly tags?: readonly string[] | undefined;
  /** Of its file system, by which preparation mounts it. Default: somebody else mounts it. */
  readonly uuid?: string | undefined;
  /** The device that gets that file system if it is blank. Default: nothing is formatted. */
  readonly formatIfBlank?: string | undefined;
  /** Where its size stands. */
  readonly from: SourcePath;
}

/** What is said of a node because it is a VM that Proxmox makes; its host, cores, memory and disks are said of every node. */
export interface NodeVm {
  /** Unique in the Proxmox cluster. Another one is another VM. */
  readonly id: number;
  /** Place in the order in which its host starts VMs. Default: by role. */
  readonly startOrder?: number | undefined;
  /** Default: Proxmox chooses one. */
  readonly mac?: string | undefined;
  /** Storage of its disks. Default: that of its host. */
  readonly datastore?: string | undefined;
  /** Names of Proxmox' resource mappings. Default: none. */
  readonly usb?: readonly string[] | undefined;
  readonly pci?: readonly string[] | undefined;
  /** Hosts on which Proxmox restarts it while its own is down. Default: none. */
  readonly failoverTo?: readonly string[] | undefined;
  /** Further tags in Proxmox. Default: none. */
  readonly tags?: readonly string[] | undefined;
  /** Another word replaces the VM. */
  readonly rebuild?: string | undefined;
}

/** A further network of its site that a node has an interface in. */
export interface NodeInterface {
  readonly network: string;
  /** Absent: the interface is up, and the node has no address there. */
  readonly address?: string | undefined;
}

/** How SSH reaches a node that was there before. */
export interface NodeMachine {
  /** An address or a DNS name. */
  readonly address: string;
  readonly port: number;
  /** `root`, or somebody who may call `sudo` without a password. */
  readonly user: string;
  /** The machine's own SSH public key. */
  readonly hostKey: string;
  /** Isthmus prepares it. Default: its owner does. */
  readonly prepared?: true;
}

/**
 * A machine that is a Kubernetes node: what the stack file says of it, and what follows from where it stands. The same value
 * from there to the scripts; who needs less of it says so with `Pick`.
 */
export interface Node {
  readonly name: string;
  readonly site: string;
  /** The physical host it stands on: itself for a Raspberry Pi, the hypervisor for a VM. */
  readonly host: string;
  readonly role: NodeRole;
  readonly architecture: Architecture;
  /** Its address on the site's own network, by which the other nodes know it. The default route is there, too. */
  readonly address: string;
  /** The network of the site that this address is in. Absent: it is in none, which is refused. */
  readonly network?: string | undefined;
  /** In the order of its interfaces. Default: none. */
  readonly alsoIn?: readonly NodeInterface[] | undefined;
  /** Its address on the overlay, which the other sites reach. */
  readonly overlayAddress?: string | undefined;
  /** Where machines join the overlay by themselves, it does not. */
  readonly staysOffOverlay?: true | undefined;
  /** Networks of the site that others on the overlay reach through it. Default: none. */
  readonly subnetRoutes?: readonly string[] | undefined;
  readonly cpu: Cpu;
  readonly memory: Bytes;
  /** Where its memory, cores and disks stand; absent where that is `from`. */
  readonly sizesFrom?: SourcePath | undefined;
  /** Pods that its kubelet takes. Default: 110, the kubelet's own. */
  readonly maxPods?: number | undefined;
  /** Its disks, as far as they are stated; one that is not stated cannot be judged. */
  readonly disks?: readonly NodeDisk[] | undefined;
  /** All labels it carries: the user's, and those that Isthmus derives (hostname, zone = physical host, region = site). */
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly Taint[];
  /** Absent where it is none. */
  readonly vm?: NodeVm | undefined;
  /** Absent where it is made as a VM. */
  readonly machine?: NodeMachine | undefined;
  /** Of a machine that was there before: the MAC address by which its router knows it. Default: not stated. */
  readonly mac?: string | undefined;
  readonly from: SourcePath;
}

/** The DNS name of a node. In an adopted cluster, a name with dots has its own domain already. */
export const nodeHostName = (name: string, domain: string): string => (name.includes(".") ? name : `${name}.${domain}`);

/** The disk of a node that holds a folder, as far as it is stated. */
export const diskOf = ({ disks = [] }: Pick<Node, "disks">, path: string): NodeDisk | undefined =>
  disks
    .filter(({ mountPath }) => isBelow(path, mountPath))
    .toSorted((a, b) => b.mountPath.length - a.mountPath.length)[0];

const isBelow = (path: string, mountPath: string): boolean =>
  mountPath === "/" || path === mountPath || path.startsWith(`${mountPath}/`);
