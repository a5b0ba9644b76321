import type { Dashboard } from "@isthmus/core";

/** Its metrics have the same source as those in alerts.ts. */
export const dashboard: Dashboard = {
  name: "longhorn",
  title: "Longhorn",
  panels: [
    {
      title: "Volumes by health",
      unit: "short",
      lines: { "{{state}}": "sum by (state) (longhorn_volume_robustness)" },
    },
    {
      title: "Age of the last backup",
      unit: "s",
      lines: {
        "{{pvc_namespace}}/{{pvc}}": "time() - max by (pvc_namespace, pvc) (longhorn_volume_last_backup_at > 0)",
      },
    },
    {
      title: "Size of each copy",
      unit: "bytes",
      lines: { "{{pvc_namespace}}/{{pvc}}": "max by (pvc_namespace, pvc) (longhorn_volume_actual_size_bytes)" },
    },
    {
      title: "Disks used",
      unit: "percentunit",
      lines: { "{{node}} {{disk}}": "longhorn_disk_usage_bytes / longhorn_disk_capacity_bytes" },
    },
  ],
};
