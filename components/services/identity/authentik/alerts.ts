import type { Alert } from "@isthmus/core";

const notThere = (deployments: string): string =>
  `kube_deployment_status_replicas_available{deployment=~"${deployments}",site=""} == 0`;

export const alerts: readonly Alert[] = [
  {
    alert: "AuthentikDown",
    expr: notThere(".*authentik.*-server"),
    for: "5m",
    labels: { severity: "critical" },
    annotations: {
      summary: "Nobody can log in by {{ $labels.deployment }}",
      description:
        "Who is logged in to an application stays so. It says why: kubectl -n {{ $labels.namespace }} logs deployment/{{ $labels.deployment }}. Ways in without it: docs/guide/identity.md#when-it-is-down",
      runbook_url: "docs/guide/identity.md#when-it-is-down",
    },
  },
  {
    alert: "AuthentikWorkerDown",
    expr: notThere(".*authentik.*-worker"),
    for: "15m",
    labels: { severity: "warning" },
    annotations: {
      summary: "New people and applications wait for {{ $labels.deployment }}",
      description:
        "Logins go on. What the stack file says of people and applications is not taken up: docs/guide/identity.md#when-something-is-not-taken-up",
      runbook_url: "docs/guide/identity.md#when-something-is-not-taken-up",
    },
  },
];
