import type { Alert } from "@isthmus/core";

export const alerts: readonly Alert[] = [
  {
    alert: "CertificateExpiresSoon",
    expr: 'certmanager_certificate_expiration_timestamp_seconds{site=""} - time() < 14 * 86400',
    for: "1h",
    labels: { severity: "warning" },
    annotations: {
      summary: "The certificate {{ $labels.namespace }}/{{ $labels.name }} expires within 14 days",
      description:
        "It should have been renewed 30 days before. Look at its Certificate and CertificateRequest objects.",
      runbook_url: "docs/guide/alerts.md#certificates",
    },
  },
];
