import type { Alert, SnapshotFacts } from "@isthmus/core";
import { budgetAlert } from "./budgets.ts";
import { fetchJob } from "./schema.ts";
import { snapshotAlerts } from "./snapshot-alerts.ts";

interface Recording {
  readonly record: string;
  readonly expr: string;
}

/** What other sites fetch: a few numbers that say how the site is. */
export const summaryRules: readonly Recording[] = [
  { record: "site:nodes:count", expr: 'count(kube_node_info{site=""})' },
  {
    record: "site:nodes_ready:count",
    expr: 'sum(kube_node_status_condition{condition="Ready",status="true",site=""})',
  },
  { record: "site:targets_up:ratio", expr: 'avg(up{site=""})' },
  {
    record: "site:postgres_written:count",
    expr: 'count by (cluster) (label_replace(cnpg_pg_replication_in_recovery{site=""} == 0, "cluster", "$1", "pod", "(.+)-[0-9]+"))',
  },
];

/** Series that are fetched from another site: its own, not those that it fetched in its turn. */
export const fetched = ['{__name__=~"site:.+",site=""}', 'ALERTS{alertstate="firing",site=""}'] as const;

/** Measurements of this site have no label `site`; those that were fetched have. */
export function alertRules({ sites, etcd, snapshots, retentionMinutes, services }: AlertedOn): readonly Alert[] {
  return [
    ...sites.map(siteConnectivityLost),
    ...nodeAlerts,
    budgetAlert,
    ...(etcd ? etcdAlerts : []),
    ...snapshotAlerts(snapshots, retentionMinutes),
    ...services,
  ];
}

/** What a site's alerts depend on. */
export interface AlertedOn {
  /** Other sites, whose summary is fetched. */
  readonly sites: readonly string[];
  /** Whether etcd is measured. */
  readonly etcd: boolean;
  readonly snapshots: SnapshotFacts;
  /** For how long measurements are kept. */
  readonly retentionMinutes: number;
  /** What services of the site want a person to be told of. */
  readonly services: readonly Alert[];
}

function siteConnectivityLost(site: string): Alert {
  return {
    alert: "SiteConnectivityLost",
    expr: `up{job="${fetchJob(site)}"} == 0`,
    for: "5m",
    labels: { severity: "critical" },
    annotations: {
      summary: `${site} cannot be reached`,
      description: `Nothing could be fetched from ${site} for 5 minutes: the link, the site or its monitoring is away. Backups to it wait.`,
      runbook_url: "docs/guide/alerts.md#between-sites",
    },
  };
}

const disks = '{site="",fstype!~"tmpfs|ramfs|overlay|squashfs"}';
const freeOfDisk = `node_filesystem_avail_bytes${disks} / node_filesystem_size_bytes${disks}`;

const nodeAlerts: readonly Alert[] = [
  {
    alert: "NodeDown",
    expr: 'up{job="node-exporter",site=""} == 0',
    for: "2m",
    labels: { severity: "critical" },
    annotations: {
      summary: "{{ $labels.instance }} is down",
      description: "The node has not answered for 2 minutes.",
      runbook_url: "docs/guide/alerts.md#nodes",
    },
  },
  {
    alert: "NodeMemoryLow",
    expr: 'node_memory_MemAvailable_bytes{site=""} / node_memory_MemTotal_bytes{site=""} < 0.20',
    for: "5m",
    labels: { severity: "warning" },
    annotations: {
      summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its memory left",
      description: "Less than 20 % has been available for 5 minutes.",
      runbook_url: "docs/guide/alerts.md#nodes",
    },
  },
  {
    alert: "NodeDiskLow",
    expr: `${freeOfDisk} < 0.15`,
    for: "5m",
    labels: { severity: "warning" },
    annotations: {
      summary: "{{ $labels.mountpoint }} of {{ $labels.instance }} has {{ $value | humanizePercentage }} left",
      description:
        "Less than 15 % has been free for 5 minutes. Longhorn places no copies on a disk that is nearly full.",
      runbook_url: "docs/guide/alerts.md#nodes",
    },
  },
  {
    // The chart's own rules look a day ahead; a new disk takes longer to get.
    alert: "NodeDiskFillsUp",
    expr: `predict_linear(node_filesystem_avail_bytes${disks}[1d], 7 * 86400) < 0 and ${freeOfDisk} < 0.4`,
    for: "6h",
    labels: { severity: "warning" },
    annotations: {
      summary: "{{ $labels.mountpoint }} of {{ $labels.instance }} will be full within a week",
      description: "At the pace of the last day. Less than 40 % of it is free.",
      runbook_url: "docs/guide/alerts.md#nodes",
    },
  },
];

const etcdAlerts: readonly Alert[] = [
  {
    alert: "EtcdWithoutLeader",
    expr: 'etcd_server_has_leader{site=""} == 0',
    for: "1m",
    labels: { severity: "critical" },
    annotations: {
      summary: "etcd on {{ $labels.instance }} has no leader",
      description: "The cluster changes nothing until a majority of its servers is back; pods that run go on.",
      runbook_url: "docs/guide/alerts.md#etcd",
    },
  },
];
