import type { Dashboard } from "@isthmus/core";

/** Its metrics have the same source as those in alerts.ts. */
export const dashboard: Dashboard = {
  name: "alloy",
  title: "Alloy",
  panels: [
    {
      title: "Lines dropped",
      unit: "ops",
      lines: {
        "{{pod}} {{reason}}": "sum by (pod, reason) (rate(loki_write_dropped_entries_total[$__rate_interval]))",
      },
    },
  ],
};
