import type { Alert } from "@isthmus/core";

export const alerts: readonly Alert[] = [
  {
    alert: "LinkerdDown",
    expr: 'kube_deployment_status_replicas_available{deployment=~"linkerd-(identity|destination|proxy-injector)",site=""} == 0',
    for: "10m",
    labels: { severity: "critical" },
    annotations: {
      summary: "No new pod of the mesh starts without {{ $labels.deployment }}",
      description:
        "Those that run go on for a day, until their certificates are over. What to do: docs/guide/mesh.md#when-it-is-down",
      runbook_url: "docs/guide/mesh.md#when-it-is-down",
    },
  },
  {
    alert: "LinkerdIssuerNotRenewed",
    expr: 'certmanager_certificate_expiration_timestamp_seconds{name="linkerd-identity-issuer",site=""} - time() < 21 * 86400',
    for: "1h",
    labels: { severity: "critical" },
    annotations: {
      summary: "The authority of the mesh is over within 21 days, and was not renewed",
      description:
        "Then no pod of the mesh reaches another one. What to do: docs/guide/mesh.md#when-a-certificate-is-not-renewed",
      runbook_url: "docs/guide/mesh.md#when-a-certificate-is-not-renewed",
    },
  },
  {
    alert: "LinkerdTrustAnchorOld",
    // Anchors are valid for ten years.
    expr: '(time() - kube_configmap_created{configmap=~"linkerd-anchor-.+",site=""}) / 86400 > 8 * 365',
    for: "1h",
    labels: { severity: "warning" },
    annotations: {
      summary: "The trust anchor {{ $labels.configmap }} is more than 8 years old, and is over after 10",
      description: "Put another one in its place: docs/guide/mesh.md#another-trust-anchor",
      runbook_url: "docs/guide/mesh.md#another-trust-anchor",
    },
  },
];
