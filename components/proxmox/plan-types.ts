import type { Node, NodeVm, SourcePath, Values } from "@isthmus/core";
import type { BackupJob } from "./backup.ts";
import type { Segment, VmNetwork } from "./networks.ts";
import type { ProxmoxSettings } from "./schema.ts";

/** A node that is made as a VM. */
export type VmNode = Pick<
  Node,
  "name" | "role" | "host" | "address" | "network" | "alsoIn" | "cpu" | "memory" | "disks" | "from"
> & { readonly vm: NodeVm };

/** What the VMs of a site are planned from. */
export interface SiteVms {
  readonly site: string;
  /** The site's DNS zone. */
  readonly domain: string;
  /** By name. Those that a VM has its address in have a gateway and name servers. */
  readonly networks: Readonly<Record<string, VmNetwork>>;
  readonly proxmox: ProxmoxSettings;
  readonly nodes: readonly VmNode[];
  /** How many etcd voters the site has, on VMs or not. Default: those among `nodes`. */
  readonly voters?: number;
  /** Longhorn keeps replicas on the site's nodes. Default: no. */
  readonly hasReplicas?: boolean;
  /** By the node's name. Default: none. */
  readonly firewalls?: Readonly<Record<string, readonly VmFirewallRule[]>>;
  /** By the node's name: what cloud-init writes before it installs packages. Default: nothing. */
  readonly firstFiles?: Readonly<Record<string, readonly FirstFile[]>>;
}

export interface FirstFile {
  readonly path: string;
  readonly content: string;
}

/** A rule for incoming traffic, in the terms of Proxmox' firewall. The first that matches decides. */
export interface VmFirewallRule {
  readonly action: "ACCEPT" | "REJECT" | "DROP";
  readonly source?: string;
  readonly dest?: string;
  readonly proto?: string;
  readonly dport?: string;
}

export interface VmDisk {
  readonly interface: "scsi0" | "scsi1";
  readonly datastore: string;
  readonly sizeGibibytes: number;
  /** Id of the image that the disk starts from; absent: it starts empty. */
  readonly image?: string | undefined;
}

/** A network card of a VM. */
export interface VmCard extends Segment {
  /** Address with prefix length: `10.0.20.10/24`. Absent: it has none, and is up all the same. */
  readonly address?: string;
}

/** A file on a Proxmox host, and the id by which Proxmox knows it. Neither depends on what the file holds. */
export interface HostFile {
  readonly fileName: string;
  readonly fileId: string;
}

/** A VM as declared. All of it is plain data; the only references are in `userData`. */
export interface VmPlan {
  readonly name: string;
  /** The physical host. */
  readonly host: string;
  /** That host's node name in Proxmox. */
  readonly proxmoxNode: string;
  readonly vmId: number;
  /** The resource pool that it is made in. */
  readonly pool?: string | undefined;
  readonly cores: number;
  readonly cpuType: string;
  readonly memoryMebibytes: number;
  readonly disks: readonly VmDisk[];
  readonly bridge: string;
  readonly vlan?: number | undefined;
  readonly mac?: string | undefined;
  /** Address with prefix length: `10.0.20.10/24`. */
  readonly address: string;
  readonly gateway: string;
  readonly nameservers: readonly string[];
  /** Further cards, behind the one that all of this is said of. Default: none. */
  readonly alsoIn?: readonly VmCard[];
  readonly searchDomain: string;
  /** Sorted, as Proxmox returns them. */
  readonly tags: readonly string[];
  readonly startOrder?: number;
  /** Names of resource mappings. */
  readonly usb?: readonly string[];
  readonly pci?: readonly string[];
  /** Absent: Proxmox filters nothing. */
  readonly firewall?: readonly VmFirewallRule[];
  readonly guestAgent: boolean;
  /** It runs etcd or has a data disk, so it is not deleted or replaced until somebody unprotects it. */
  readonly holdsData: boolean;
  readonly rebuild?: string | undefined;
  /** The user that is created on it, with sudo. */
  readonly user: string;
  readonly snippetDatastore: string;
  readonly userDataFile: HostFile;
  readonly metaDataFile: HostFile;
  readonly userData: Values;
  readonly metaData: Values;
  readonly from: SourcePath;
}

/** The cloud image on one Proxmox host. */
export interface ImagePlan {
  readonly host: string;
  readonly proxmoxNode: string;
  readonly datastore: string;
  readonly url: string;
  readonly checksum: string;
  readonly checksumAlgorithm: string;
  readonly file: HostFile;
}

/** All that is made on a site's Proxmox hosts, and how they are reached: plain data, with secrets by their names. */
export interface VmsPlan {
  readonly site: string;
  readonly proxmox: Pick<ProxmoxSettings, "api" | "ssh" | "hypervisors">;
  /** Once for each host that has a VM. */
  readonly images: readonly ImagePlan[];
  /** In the order of the site's nodes. */
  readonly vms: readonly VmPlan[];
  /** For a VM the one that is made before it, by their names. */
  readonly lanes: Readonly<Record<string, string>>;
  readonly backup?: BackupJob;
  /** Where its storage stands: a site, or a place outside of all. Absent: not stated. */
  readonly backupAt?: string;
  readonly ha?: HaPlan;
  readonly snapshotBeforeUpdate: boolean;
  /** VMs that must not run again from a snapshot or backup, by name, each with the reason. */
  readonly neverRestored: Readonly<Record<string, string>>;
}

/** What Proxmox HA manages. */
export interface HaPlan {
  /** By the VM's name: the only Proxmox nodes that it may run on, with priorities. The highest one that is up wins. */
  readonly nodes: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** Names of VMs that never share a host: none, or at least two. */
  readonly apart: readonly string[];
}
