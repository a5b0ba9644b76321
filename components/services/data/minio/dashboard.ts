import type { Dashboard } from "@isthmus/core";

/** Its metrics have the same source as those in alerts.ts. */
export const dashboard: Dashboard = {
  name: "minio",
  title: "MinIO",
  panels: [
    {
      title: "Capacity",
      unit: "bytes",
      lines: {
        "{{namespace}} free": "max by (namespace) (minio_cluster_capacity_usable_free_bytes)",
        "{{namespace}} in all": "max by (namespace) (minio_cluster_capacity_usable_total_bytes)",
      },
    },
    {
      title: "Drives offline",
      unit: "short",
      lines: { "{{namespace}}": "max by (namespace) (minio_cluster_drive_offline_total)" },
    },
  ],
};
