import { z } from "zod";
import { storage } from "./shapes.ts";

const kept = (what: string) => z.int().min(1).optional().describe(`${what} Default: none.`);
const day = "(mon|tue|wed|thu|fri|sat|sun)";

/** The key `proxmox.backup`. Retention: https://pve.proxmox.com/pve-docs/chapter-vzdump.html#vzdump_retention */
export const backupSchema = z.strictObject({
  storage: storage.describe("Storage with content Backup, such as a Proxmox Backup Server."),
  standsAt: z
    .string()
    .min(1)
    .optional()
    .describe(
      "The site that the storage stands at, such as site-b, or a place outside of all in words. `isthmus backups` tells from it whether the backups outlive this site. Default: not known.",
    ),
  schedule: z
    .string()
    .regex(
      new RegExp(`^(${day}(,${day})* )?([01]\\d|2[0-3]):[0-5]\\d$`),
      'must be a time such as "02:30", or days and a time such as "wed,sun 02:30"',
    )
    .default("02:30")
    .describe('When it runs, in the time zone of the hosts, such as "wed,sun 02:30". Default: 02:30.'),
  keep: z
    .strictObject({
      last: kept("How many of the latest backups are kept."),
      daily: kept("For how many days one is kept."),
      weekly: kept("For how many weeks one is kept."),
      monthly: kept("For how many months one is kept."),
      yearly: kept("For how many years one is kept."),
    })
    .optional()
    .describe("Retention: the job deletes all other backups of these VMs on the storage. Default: it deletes none."),
});

/** A backup job in Proxmox' terms. It names the pool: Proxmox takes a VM's id out of all jobs when the VM is rebuilt. */
export interface BackupJob {
  readonly id: string;
  readonly pool: string;
  readonly storage: string;
  readonly schedule: string;
  readonly pruneBackups: Readonly<Record<string, string>>;
  /** Shown beside each backup, where somebody is about to restore it. */
  readonly notesTemplate: string;
}

const longestJobId = 50;

export function planBackup(
  site: string,
  pool: string,
  { keep = {}, storage, schedule }: z.output<typeof backupSchema>,
): BackupJob {
  const retention = Object.entries(keep).map(([period, count]) => [`keep-${period}`, String(count)] as const);
  return {
    id: `isthmus-${site}`.slice(0, longestJobId),
    pool,
    storage,
    schedule,
    pruneBackups: retention.length === 0 ? { "keep-all": "1" } : Object.fromEntries(retention),
    notesTemplate: "{{guestname}}: never restore an etcd server or a Longhorn node into a running cluster. Rebuild it.",
  };
}
