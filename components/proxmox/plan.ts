import {
  lookUp,
  prefixLength,
  toMebibytes,
  toMillicores,
  unique,
  type Bytes,
  type NodeInterface,
  type NodeRole,
} from "@isthmus/core";
import { planBackup } from "./backup.ts";
import { metaData, userData } from "./cloud-init.ts";
import { planHa } from "./ha.ts";
import { datastoresOn, segmentOn } from "./hosts.ts";
import type { VmNetwork } from "./networks.ts";
import type { HostFile, ImagePlan, SiteVms, VmCard, VmDisk, VmNode, VmPlan, VmsPlan } from "./plan-types.ts";
import { neverRestored } from "./restores.ts";

/** The notes of every VM, by which one that a run left behind is recognised, too. */
export const vmDescription = "Managed by Isthmus: change the stack file, not the VM.";

export function planVms(site: SiteVms): VmsPlan {
  const { api, ssh, hypervisors, parallelClones, backup, pool, snapshotBeforeUpdate } = site.proxmox;
  const vms = site.nodes.map((node) => planVm(site, node));
  return {
    site: site.site,
    proxmox: { api, ssh, hypervisors },
    images: planImages(site),
    vms,
    lanes: cloneLanes(vms, parallelClones),
    ...(backup === undefined || pool === undefined ? {} : { backup: planBackup(site.site, pool, backup) }),
    ...(backup?.standsAt === undefined ? {} : { backupAt: backup.standsAt }),
    ...(site.proxmox.highAvailability ? { ha: planHa(site) } : {}),
    snapshotBeforeUpdate,
    neverRestored: neverRestored(site),
  };
}

/** Servers start before agents: an agent without a server only waits. */
const startOrders: Readonly<Record<NodeRole, number>> = { server: 10, agent: 20 };

/** A VM depends on its own facts and the site's, not on other nodes. */
function planVm(site: SiteVms, node: VmNode): VmPlan {
  const { name, host, role, vm } = node;
  const { proxmox } = site;
  const { snippets } = datastoresOn(proxmox, host);
  const { gateway, dns, ...network } = lookUp(site.networks, node.network ?? "", "network");
  if (gateway === undefined || dns === undefined) throw new Error(`${name} is in a network without a gateway or dns`);
  const further = (node.alsoIn ?? []).map((one) => planCard(site, host, one));
  const data = node.disks?.find(({ mountPath }) => mountPath !== "/");
  return {
    name,
    host,
    proxmoxNode: lookUp(proxmox.hypervisors, host, "Proxmox host").node,
    vmId: vm.id,
    ...(proxmox.pool === undefined ? {} : { pool: proxmox.pool }),
    cores: toMillicores(node.cpu) / 1000,
    cpuType: proxmox.cpuType,
    memoryMebibytes: toMebibytes(node.memory),
    disks: planDisks(site, node),
    ...segmentOn(proxmox, host, network),
    ...(vm.mac === undefined ? {} : { mac: vm.mac }),
    address: withPrefix(node.address, network),
    gateway,
    nameservers: dns,
    ...(further.length === 0 ? {} : { alsoIn: further }),
    searchDomain: site.domain,
    ...planOptions(site, node),
    guestAgent: proxmox.guestAgent,
    holdsData: role === "server" || data !== undefined,
    ...(vm.rebuild === undefined ? {} : { rebuild: vm.rebuild }),
    user: proxmox.admin.user,
    snippetDatastore: snippets,
    userDataFile: snippet(snippets, `isthmus-${name}-user-data.yaml`),
    metaDataFile: snippet(snippets, `isthmus-${name}-meta-data.yaml`),
    userData: userData({
      name,
      domain: site.domain,
      user: proxmox.admin.user,
      authorizedKeys: proxmox.admin.authorizedKeys,
      guestAgent: proxmox.guestAgent,
      files: site.firstFiles?.[name],
      dataMountPath: data?.mountPath,
      hasSilentCard: further.some(({ address }) => address === undefined),
    }),
    metaData: metaData(name),
    from: node.from,
  };
}

function planOptions(
  { site, proxmox, firewalls }: SiteVms,
  { name, role, vm }: VmNode,
): Pick<VmPlan, "tags" | "startOrder" | "usb" | "pci" | "firewall"> {
  const { usb, pci, tags = [] } = vm;
  const startOrder = vm.startOrder ?? (proxmox.defaultStartOrder ? startOrders[role] : undefined);
  const firewall = firewalls?.[name];
  return {
    tags: unique([...(proxmox.defaultTags ? ["isthmus", role, site] : []), ...tags]).toSorted(),
    ...(startOrder === undefined ? {} : { startOrder }),
    ...(usb && { usb }),
    ...(pci && { pci }),
    ...(firewall && { firewall }),
  };
}

function planCard({ networks, proxmox }: SiteVms, host: string, { network: name, address }: NodeInterface): VmCard {
  const network = lookUp(networks, name, "network");
  return {
    ...segmentOn(proxmox, host, network),
    ...(address === undefined ? {} : { address: withPrefix(address, network) }),
  };
}

const withPrefix = (address: string, { cidr }: Pick<VmNetwork, "cidr">): string =>
  `${address}/${String(prefixLength(cidr))}`;

function planImages(site: SiteVms): readonly ImagePlan[] {
  const { proxmox } = site;
  const [checksumAlgorithm = "", checksum = ""] = proxmox.image.checksum.split(":");
  return unique(site.nodes.map(({ host }) => host)).map((host) => ({
    host,
    proxmoxNode: lookUp(proxmox.hypervisors, host, "Proxmox host").node,
    datastore: datastoresOn(proxmox, host).images,
    url: proxmox.image.url,
    checksum,
    checksumAlgorithm,
    file: imageFile(site, host),
  }));
}

/** The disk of the operating system is made from the image, the other one starts empty. */
function planDisks(site: SiteVms, { host, vm, disks = [] }: VmNode): readonly VmDisk[] {
  const datastore = vm.datastore ?? datastoresOn(site.proxmox, host).disks;
  return disks.map(({ mountPath, size }) => ({
    interface: mountPath === "/" ? "scsi0" : "scsi1",
    datastore,
    sizeGibibytes: toGibibytes(size),
    ...(mountPath === "/" ? { image: imageFile(site, host).fileId } : {}),
  }));
}

/** Named after the host, so that hosts with a shared storage do not take each other's file away. */
function imageFile({ site, proxmox }: SiteVms, host: string): HostFile {
  const fileName = `isthmus-${site}-${host}.${proxmox.image.format}`;
  return { fileName, fileId: `${datastoresOn(proxmox, host).images}:import/${fileName}` };
}

const snippet = (datastore: string, fileName: string): HostFile => ({
  fileName,
  fileId: `${datastore}:snippets/${fileName}`,
});

const toGibibytes = (size: Bytes): number => toMebibytes(size) / 1024;

/**
 * For each VM the one on the same host that is made before it, so that at most `width` are made there at the same time:
 * more lose the storage lock (bpg/terraform-provider-proxmox#995).
 */
export function cloneLanes(
  vms: readonly Pick<VmPlan, "name" | "host">[],
  width: number,
): Readonly<Record<string, string>> {
  const onHost = new Map<string, string[]>();
  const lanes: Record<string, string> = {};
  for (const { name, host } of vms) {
    const earlier = onHost.get(host) ?? [];
    const before = earlier.at(-width);
    if (before !== undefined) lanes[name] = before;
    onHost.set(host, [...earlier, name]);
  }
  return lanes;
}
