import type { ClaimOf } from "@isthmus/core";
import type { Args } from "./schema.ts";

type Alerts = ClaimOf<"metrics">["alerts"];

/** The best node counts: one that is off is no matter of the link. */
export const alertsOf = ({ slow }: Pick<Args, "slow">): Alerts => [
  {
    alert: "SiteSilent",
    expr: 'max by (peer) (probe_success{probe="link",site=""}) == 0',
    for: "5m",
    severity: "critical",
    summary: "No node of {{ $labels.peer }} answers",
    description:
      "For 5 minutes none did: the link between the sites, the power there, or the internet at either end is away. Where a node answers and SiteConnectivityLost fires, it is the other site's monitoring.",
    runbook: "docs/guide/alerts.md#between-sites",
  },
  {
    alert: "LinkLosesPackets",
    expr: 'max by (peer) (avg_over_time(probe_success{probe="link",site=""}[15m])) < 0.95 and on (peer) max by (peer) (max_over_time(probe_success{probe="link",site=""}[5m])) == 1',
    for: "15m",
    severity: "warning",
    summary: "{{ $value | humanizePercentage }} of the packets to {{ $labels.peer }} are answered",
    description:
      "Backups and copies between the sites get slow, and connections break. Look at the router and the upstream at both ends.",
    runbook: "docs/guide/alerts.md#between-sites",
  },
  {
    alert: "LinkSlow",
    expr: `min by (peer) (avg_over_time(probe_icmp_duration_seconds{probe="link",phase="rtt",site=""}[15m]) > 0) > ${String(slow / 1000)}`,
    for: "15m",
    severity: "warning",
    summary: "The way to {{ $labels.peer }} and back takes {{ $value | humanizeDuration }}",
    description: "The link is full, or an overlay has no direct way and goes by a relay.",
    runbook: "docs/guide/alerts.md#between-sites",
  },
  {
    alert: "PageDown",
    expr: 'probe_success{probe="page",site=""} == 0',
    for: "5m",
    severity: "critical",
    summary: "{{ $labels.page }} does not answer",
    description: "For 5 minutes it gave no answer, an error, or a certificate that is not trusted.",
    runbook: "docs/guide/alerts.md#pages",
  },
  {
    alert: "PageCertificateEnds",
    expr: 'probe_ssl_earliest_cert_expiry{probe="page",site=""} - time() < 14 * 86400',
    for: "1h",
    severity: "warning",
    summary: "The certificate of {{ $labels.page }} ends in {{ $value | humanizeDuration }}",
    description:
      "It should have been renewed by now. cert-manager tells why not: kubectl get certificates,challenges -A",
    runbook: "docs/guide/alerts.md#certificates",
  },
];
