import type { Dashboard } from "@isthmus/core";

/** Its metrics have the same source as those in alerts.ts. */
export const dashboard: Dashboard = {
  name: "harbor",
  title: "Harbor",
  panels: [
    { title: "Parts that are healthy", unit: "short", lines: { "{{component}}": "min by (component) (harbor_up)" } },
    {
      title: "Size of each project",
      unit: "bytes",
      lines: { "{{project_name}}": "max by (project_name) (harbor_project_quota_usage_byte)" },
    },
  ],
};
