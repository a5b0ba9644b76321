import { UserError, type Duration } from "@isthmus/core";
import type { VmsPlan } from "@isthmus/proxmox";
import { guestOf, listGuests, type Connected } from "@isthmus/proxmox/client";
import { z } from "zod";
import type { Runs } from "./observed.ts";
import type { Stored } from "./stored.ts";
import { survivalOf } from "./survival.ts";

const week = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/** The longest gap in a schedule such as `wed,sun 03:00`, in days. */
function daysBetween(schedule: string): number {
  const days = week.flatMap((day, index) => (schedule.includes(day) ? [index] : []));
  return Math.max(1, ...days.map((day, index) => (days[index + 1] ?? (days[0] ?? 0) + week.length) - day));
}

function byJob({ id, storage, schedule, pruneBackups }: NonNullable<VmsPlan["backup"]>, vm: string) {
  const days = daysBetween(schedule);
  const every: Duration = `${days}d`;
  const keeps = Object.entries(pruneBackups)
    .map(([period, count]) => (period === "keep-all" ? "all" : `${count} ${period.replace("keep-", "")}`))
    .join(", ");
  return {
    backup: { by: `Proxmox' job ${id}`, to: `the storage ${storage}`, every, keeps },
    rpoSeconds: (days * 24 + 6) * 3600,
    witness: { kind: "proxmox", vm, storage } as const,
  };
}

const without = { backup: { none: "proxmox.backup is not set: a VM is built again" } };

/** The disks of a site's VMs. */
export function storedInVms(plan: VmsPlan | undefined): readonly Stored[] {
  if (plan === undefined) return [];
  const { site, backup, backupAt } = plan;
  return plan.vms.map(({ name }) => ({
    service: "proxmox",
    namespace: "",
    what: `the VM ${name}`,
    ...(backup === undefined ? without : byJob(backup, name)),
    ...survivalOf(backup === undefined ? [site] : [site, backupAt], { name: site }),
  }));
}

/** https://github.com/proxmox/pve-storage/blob/0c56bad/src/PVE/API2/Storage/Content.pm */
const listed = z.object({
  volid: z.string(),
  ctime: z.number().optional(),
  size: z.number().optional(),
  verification: z.object({ state: z.string() }).optional(),
});
type Listed = z.output<typeof listed>;

const isDamaged = ({ verification }: Listed): boolean => verification?.state === "failed";
/** A Backup Server lists a backup that has no manifest yet with 1 byte: `list_volumes` in PBSPlugin.pm. */
const isFinished = ({ ctime, size }: Listed): boolean => ctime !== undefined && size !== 1;

/** What the storage has of a VM, or why Proxmox does not tell. */
export async function backupsOfVm(
  connected: readonly Connected[],
  { vm, storage }: Readonly<Record<"vm" | "storage", string>>,
): Promise<{ readonly last: Runs } | { readonly notAsked: string }> {
  const [found] = connected.flatMap(({ api, cluster }) =>
    cluster.vms.filter(({ name }) => name === vm).map((plan) => ({ api, plan })),
  );
  if (found === undefined) throw new Error(`no Proxmox has ${vm}`);
  const { api, plan } = found;
  try {
    // The backups of a VM that is lost matter most: they are asked for where it is planned.
    const node = guestOf(await listGuests(api), plan)?.node ?? plan.proxmoxNode;
    const query = { content: "backup", vmid: plan.vmId };
    return { last: runsOf(await api.get(`/nodes/${node}/storage/${storage}/content`, z.array(listed), query)) };
  } catch (error) {
    if (error instanceof UserError) return { notAsked: error.message };
    throw error;
  }
}

function runsOf(all: readonly Listed[]): Runs {
  const finished = all.filter(isFinished).toSorted((one, other) => (one.ctime ?? 0) - (other.ctime ?? 0));
  const [good, latest] = [finished.findLast((one) => !isDamaged(one)), finished.at(-1)];
  return {
    at: good?.ctime === undefined ? undefined : new Date(good.ctime * 1000).toISOString(),
    bytes: good?.size,
    failure: latest === good ? undefined : `${latest?.volid ?? ""} did not pass its verification`,
  };
}
