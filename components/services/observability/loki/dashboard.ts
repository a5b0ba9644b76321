import type { Dashboard } from "@isthmus/core";

/** Its metrics have the same source as those in alerts.ts. */
export const dashboard: Dashboard = {
  name: "loki",
  title: "Loki",
  panels: [
    {
      title: "Lines refused",
      unit: "ops",
      lines: { "{{reason}}": "sum by (reason) (rate(loki_discarded_samples_total[$__rate_interval]))" },
    },
    {
      title: "Requests to the bucket",
      unit: "reqps",
      lines: {
        "{{status_code}}": "sum by (status_code) (rate(loki_s3_request_duration_seconds_count[$__rate_interval]))",
      },
    },
  ],
};
