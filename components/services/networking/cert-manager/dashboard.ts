import type { Dashboard } from "@isthmus/core";

/** Its metrics have the same source as those in alerts.ts. */
export const dashboard: Dashboard = {
  name: "cert-manager",
  title: "Certificates",
  panels: [
    {
      title: "Time left",
      unit: "s",
      lines: { "{{name}}": "min by (name) (certmanager_certificate_expiration_timestamp_seconds) - time()" },
    },
  ],
};
