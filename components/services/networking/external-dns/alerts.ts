import type { Alert } from "@isthmus/core";

/** https://github.com/kubernetes-sigs/external-dns/blob/v0.21.0/docs/monitoring/metrics.md */
export const alerts: readonly Alert[] = [
  {
    alert: "NameOfAnotherOwner",
    expr: 'external_dns_registry_skipped_records_owner_mismatch_per_sync{site=""} > 0',
    for: "10m",
    labels: { severity: "warning" },
    annotations: {
      summary: "{{ $value }} names in {{ $labels.domain }} belong to somebody else, and stay as they are",
      description:
        "The zone has records of that name that are not this site's. Remove them there, with the TXT record beside them, or give the service another name.",
      runbook_url: "docs/guide/alerts.md#externaldns",
    },
  },
  {
    alert: "NamesNotWritten",
    expr: 'time() - external_dns_controller_last_sync_timestamp_seconds{site=""} > 900',
    for: "5m",
    labels: { severity: "warning" },
    annotations: {
      summary: "ExternalDNS could not write names for a quarter of an hour",
      description:
        "The zone may refuse the key, or be out of reach. The reason is in its log: kubectl -n {{ $labels.namespace }} logs {{ $labels.pod }}",
      runbook_url: "docs/guide/alerts.md#externaldns",
    },
  },
];
