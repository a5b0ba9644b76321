import type { Dashboard } from "@isthmus/core";

/** https://doc.traefik.io/traefik/v3.7/reference/install-configuration/observability/metrics/ */
export const dashboard: Dashboard = {
  name: "traefik",
  title: "Traefik",
  panels: [
    {
      title: "Requests by application",
      unit: "reqps",
      lines: { "{{service}}": "sum by (service) (rate(traefik_service_requests_total[$__rate_interval]))" },
    },
    {
      title: "Answers by status",
      unit: "reqps",
      lines: { "{{code}}": "sum by (code) (rate(traefik_service_requests_total[$__rate_interval]))" },
    },
    {
      title: "Nineteen of twenty requests are answered within",
      unit: "s",
      lines: {
        "{{service}}":
          "histogram_quantile(0.95, sum by (le, service) (rate(traefik_service_request_duration_seconds_bucket[$__rate_interval])))",
      },
    },
    {
      title: "Share of requests that fail",
      unit: "percentunit",
      lines: {
        "{{service}}":
          'sum by (service) (rate(traefik_service_requests_total{code=~"5.."}[$__rate_interval])) / sum by (service) (rate(traefik_service_requests_total[$__rate_interval]))',
      },
    },
    {
      title: "Certificates expire in",
      unit: "s",
      lines: { "{{cn}}": "max by (cn) (traefik_tls_certs_not_after) - time()" },
    },
    {
      title: "Open connections",
      unit: "short",
      lines: { "{{pod}} {{entrypoint}}": "sum by (pod, entrypoint) (traefik_open_connections)" },
    },
  ],
};
