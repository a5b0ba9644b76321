import type { Dashboard } from "@isthmus/core";

/** Its metrics have the same source as those in alerts.ts. */
export const dashboard: Dashboard = {
  name: "external-secrets",
  title: "External Secrets",
  panels: [
    {
      title: "Secrets that are not in sync",
      unit: "short",
      lines: {
        "{{exported_namespace}}/{{name}}":
          'max by (exported_namespace, name) (externalsecret_status_condition{condition="Ready",status="False"})',
      },
    },
  ],
};
