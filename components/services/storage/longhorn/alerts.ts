import { alertsWithRunbook } from "@isthmus/core";
import { backupJob } from "./schema.ts";

// kube_*: docs/metrics of kubernetes/kube-state-metrics, v2.20.0. A volume is named like its PersistentVolume.
const wroteYesterday = "max_over_time(longhorn_volume_write_iops[1d] offset 26h) > 0";
const wantsBackups =
  'label_replace(kube_persistentvolume_info{storageclass!~".*-no-backup(-[0-9a-f]{6})?"}, "volume", "$1", "persistentvolume", "(.+)")';
/** Longhorn makes it of the RecurringJob, which a site without a backup store does not have. */
const hasBackupJob = `kube_cronjob_info{cronjob="${backupJob}"}`;

/** Names and values: metrics_collector/ in longhorn/longhorn-manager, v1.12.1-rc4. A volume that nobody wrote to needs no new backup. */
export const alerts = alertsWithRunbook("alerts.md#longhorn", [
  {
    alert: "VolumeFaulted",
    expr: 'max by (pvc_namespace, pvc) (longhorn_volume_robustness{state="faulted"}) == 1',
    for: "5m",
    severity: "critical",
    summary: "{{ $labels.pvc_namespace }}/{{ $labels.pvc }} has no healthy copy left",
  },
  {
    alert: "VolumeDegraded",
    expr: 'max by (pvc_namespace, pvc) (longhorn_volume_robustness{state="degraded"}) == 1',
    for: "1h",
    severity: "warning",
    summary: "{{ $labels.pvc_namespace }}/{{ $labels.pvc }} has had too few copies for an hour",
  },
  {
    alert: "VolumeBackupFailed",
    expr: "count by (volume) (longhorn_backup_state == 4)",
    for: "5m",
    severity: "warning",
    summary: "A backup of the volume {{ $labels.volume }} failed",
  },
  {
    alert: "VolumeBackupTooOld",
    expr: "time() - max by (pvc_namespace, pvc) (longhorn_volume_last_backup_at > 0) > 50 * 3600 and max by (pvc_namespace, pvc) (max_over_time(longhorn_volume_write_iops[1d] offset 26h)) > 0",
    for: "15m",
    severity: "critical",
    summary: "{{ $labels.pvc_namespace }}/{{ $labels.pvc }} has changed, and had no backup for two days",
  },
  {
    alert: "VolumeNeverBackedUp",
    expr: `max by (volume, pvc_namespace, pvc) (longhorn_volume_last_backup_at) == 0 and on (volume) ${wroteYesterday} and on (volume) ${wantsBackups} and on () ${hasBackupJob}`,
    for: "15m",
    severity: "critical",
    summary: "{{ $labels.pvc_namespace }}/{{ $labels.pvc }} has held data for a day, and never had a backup",
  },
]);
