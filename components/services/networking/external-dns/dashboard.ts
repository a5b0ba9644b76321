import type { Dashboard } from "@isthmus/core";

/** Its metrics have the same source as those in alerts.ts. */
export const dashboard: Dashboard = {
  name: "external-dns",
  title: "ExternalDNS",
  panels: [
    {
      title: "Time since the last sync",
      unit: "s",
      lines: { "{{pod}}": "time() - external_dns_controller_last_sync_timestamp_seconds" },
    },
    {
      title: "Names of another owner",
      unit: "short",
      lines: { "{{pod}}": "sum by (pod) (external_dns_registry_skipped_records_owner_mismatch_per_sync)" },
    },
  ],
};
