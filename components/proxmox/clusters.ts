import { lookUp, unique } from "@isthmus/core";
import type { HaPlan, VmPlan, VmsPlan } from "./plan-types.ts";
import type { ApiSettings } from "./schema.ts";

/** What is behind one API: the site's Proxmox cluster, or a standalone host. */
export interface ProxmoxCluster {
  /** `cluster`, or the name of the standalone host. */
  readonly name: string;
  readonly api: ApiSettings;
  /** The key of `api` in the stack file. */
  readonly key: string;
  /** At least one. */
  readonly vms: readonly VmPlan[];
  readonly ha?: HaPlan | undefined;
}

/** The APIs that a site's VMs are made with. */
export function clustersOf({ proxmox, vms, ha }: VmsPlan): readonly ProxmoxCluster[] {
  const ownApi = (host: string) => lookUp(proxmox.hypervisors, host, "Proxmox host").api;
  const clustered = vms.filter(({ host }) => ownApi(host) === undefined);
  const standalone = unique(vms.map(({ host }) => host)).flatMap((name) => {
    const api = ownApi(name);
    return api === undefined
      ? []
      : [{ name, api, key: `hosts.${name}.api`, vms: vms.filter(({ host }) => host === name) }];
  });
  if (clustered.length === 0) return standalone;
  return [{ name: "cluster", api: proxmox.api, key: "proxmox.api", vms: clustered, ha }, ...standalone];
}
