import type { ProxmoxCluster } from "../clusters.ts";
import type { VmsPlan } from "../plan-types.ts";
import type { ProxmoxApi } from "./api.ts";

/** One Proxmox of a site, and a client of it. */
export interface Connected {
  readonly plan: VmsPlan;
  readonly cluster: ProxmoxCluster;
  readonly api: ProxmoxApi;
}
