import { alertsWithRunbook } from "@isthmus/core";

/** Each server answers for the whole store. tests/services/minio.test.ts evaluates these on what real ones say. */
export const alerts = alertsWithRunbook("alerts.md#minio", [
  {
    alert: "ObjectStoreDriveOffline",
    expr: "max by (namespace) (minio_cluster_drive_offline_total) > 0",
    for: "15m",
    severity: "warning",
    summary: "{{ $value }} drives of the object store in {{ $labels.namespace }} are offline",
  },
  {
    alert: "ObjectStoreNearlyFull",
    expr: "min by (namespace) (minio_cluster_capacity_usable_free_bytes / minio_cluster_capacity_usable_total_bytes) < 0.15",
    for: "15m",
    severity: "warning",
    summary: "The object store in {{ $labels.namespace }} has {{ $value | humanizePercentage }} left",
  },
]);
