import { toMebibytes, unique, type Node } from "@isthmus/core";
import type { Parameters } from "@isthmus/remote/script";
import { planProxy, proxyParameters, type ProxyPlan } from "./proxy.ts";
import type { PrepareSettings } from "./settings.ts";
import { chronyDirectives, planTime, type SiteTime, type TimePlan } from "./time.ts";
import type { Twin } from "./twins.ts";

/** How one existing machine is prepared. */
export interface HostPlan
  extends Omit<PrepareSettings, "packages" | "httpProxy" | "timeServers" | "serveTime">, TimePlan {
  readonly node: Pick<Node, "name" | "architecture" | "cpu" | "memory" | "disks">;
  readonly packages: Packages;
  /** Whether volumes are attached over iSCSI, as Longhorn's are. */
  readonly iscsi: boolean;
  readonly proxy?: ProxyPlan;
}

type Packages = Readonly<Record<"apt" | "pacman", readonly string[]>>;

/** What our scripts call, and a minimal installation may lack. */
const basePackages: Packages = {
  apt: ["ca-certificates", "curl", "e2fsprogs", "iproute2", "kmod", "procps"],
  pacman: ["curl", "diffutils", "e2fsprogs"],
};

const packagesByProgram: Readonly<Record<string, Packages>> = {
  // Longhorn shares volumes over NFS: https://longhorn.io/docs/1.12.1/deploy/install/#installation-requirements
  iscsiadm: { apt: ["open-iscsi", "nfs-common"], pacman: ["open-iscsi", "nfs-utils"] },
  nft: { apt: ["nftables"], pacman: ["nftables"] },
};

/** All pods of a node share these limits. They are raised, never lowered. */
const sysctlMinimums = { "fs.inotify.max_user_instances": 512, "fs.inotify.max_user_watches": 524288 };

/** What the rest of a site's plan asks of a host. */
export interface HostNeeds {
  readonly programs: readonly string[];
  /** What belongs to the fleet, and is reached without a proxy. */
  readonly direct: Omit<ProxyPlan, "url">;
  /** Default: no node serves time. */
  readonly time?: SiteTime;
}

export function planHost(
  { name, architecture, cpu, memory, disks = [] }: HostPlan["node"],
  { httpProxy, ...settings }: Omit<PrepareSettings, "serveTime">,
  { programs, direct, time }: HostNeeds,
): HostPlan {
  const iscsi = programs.includes("iscsiadm");
  const needed = [basePackages, ...programs.flatMap((program) => packagesByProgram[program] ?? [])];
  const upgrades = settings.unattendedUpgrades ? ["unattended-upgrades"] : [];
  return {
    ...settings,
    ...planTime(name, settings, time),
    node: { name, architecture, cpu, memory, disks },
    packages: {
      apt: unique([...needed.flatMap(({ apt }) => apt), ...upgrades, ...settings.packages]),
      pacman: unique([...needed.flatMap(({ pacman }) => pacman), ...settings.packages]),
    },
    modules: unique(["overlay", "br_netfilter", ...(iscsi ? ["iscsi_tcp"] : []), ...settings.modules]),
    iscsi,
    ...planProxy({ httpProxy }, direct),
  };
}

/** The parameters of `prepare.sh`. */
export function prepareParameters({ node, ...plan }: HostPlan, twin?: Twin): Parameters {
  const { disks = [] } = node;
  const systemDisk = disks.find(({ mountPath }) => mountPath === "/");
  const mounts = disks.flatMap(({ mountPath, uuid, size, formatIfBlank = "" }) =>
    uuid === undefined ? [] : [`${mountPath} ${uuid} ${Math.floor(toMebibytes(size))} ${formatIfBlank}`],
  );
  const minimums = Object.entries(sysctlMinimums).filter(([name]) => !(name in plan.sysctls));
  return {
    NODE: node.name,
    ARCHITECTURE: node.architecture,
    CORES: node.cpu,
    MEMORY_MIB: Math.floor(toMebibytes(node.memory)),
    DISK_MIB: systemDisk === undefined ? 0 : Math.floor(toMebibytes(systemDisk.size)),
    // Sorted, so that a disk is mounted before those below it.
    DISKS: mounts.sort(),
    TWIN: twin?.node ?? "",
    TWIN_ID: twin?.id ?? "",
    REPORT_ONLY: plan.reportOnly,
    APT_PACKAGES: plan.packages.apt,
    PACMAN_PACKAGES: plan.packages.pacman,
    MODULES: plan.modules,
    SYSCTLS: Object.entries(plan.sysctls).map((setting) => setting.join("=")),
    SYSCTL_MINIMUMS: minimums.map((setting) => setting.join("=")),
    ISCSI: plan.iscsi,
    TIME_SERVERS: plan.timeServers,
    SERVE_TIME: chronyDirectives(plan),
    DISABLE_SWAP: plan.disableSwap,
    UNATTENDED_UPGRADES: plan.unattendedUpgrades,
    HARDEN_SSH: plan.hardenSsh,
    TRIAL_SECONDS: 60,
    REBOOT: plan.reboot,
    ...proxyParameters(plan.proxy),
  };
}
