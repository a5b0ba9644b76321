import { lookUp } from "@isthmus/core";
import { segmentOf, type Segment, type VmNetwork } from "./networks.ts";
import type { ProxmoxSettings } from "./schema.ts";

/** The host of a VM that names none. It depends on no other node, so that none that comes or goes moves it. */
export const spreadHost = (vmId: number, hosts: readonly string[] = []): string | undefined =>
  hosts[vmId % hosts.length];

/** A host's own storages, and the site's for the rest. */
export function datastoresOn({ datastores: usual, hypervisors }: ProxmoxSettings, host: string): typeof usual {
  const own = lookUp(hypervisors, host, "Proxmox host").datastores;
  return {
    disks: own?.disks ?? usual.disks,
    snippets: own?.snippets ?? usual.snippets,
    images: own?.images ?? usual.images,
  };
}

/** Where VMs on a host find a network. */
export function segmentOn(proxmox: ProxmoxSettings, host: string, network: VmNetwork): Segment {
  const segment = segmentOf(network, proxmox);
  const renamed = new Map(Object.entries(lookUp(proxmox.hypervisors, host, "Proxmox host").bridges ?? {}));
  return { ...segment, bridge: renamed.get(segment.bridge) ?? segment.bridge };
}
