import type { Dashboard } from "@isthmus/core";

/** Its metrics have the same source as those in alerts.ts. */
export const dashboard: Dashboard = {
  name: "argo-cd",
  title: "Argo CD",
  panels: [
    {
      title: "Applications by sync status",
      unit: "short",
      lines: { "{{sync_status}}": "sum by (sync_status) (argocd_app_info)" },
    },
    {
      title: "Applications by health",
      unit: "short",
      lines: { "{{health_status}}": "sum by (health_status) (argocd_app_info)" },
    },
  ],
};
