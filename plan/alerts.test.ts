import { kubeVipAlerts } from "@isthmus/k3s";
import { alertsFire, hasPromtool, type Series } from "../tests/kits/alerts/promtool.ts";
import { catalogue } from "./catalogue.ts";

interface Case {
  readonly series: Series;
  readonly labels: Readonly<Record<string, string>>;
  readonly quiet: string;
  readonly fires: string;
}

const inTheSecondHour = { quiet: "1h", fires: "125m" };
const rises = "0x60 1x70";
const grows = "3x60 3+5x70";
const roles = {
  'cnpg_pg_replication_in_recovery{pod="main-1"}': "0x2000",
  'cnpg_pg_replication_in_recovery{pod="main-2"}': "1x2000",
};

const volume = (name: string, storageClass: string, { backupAt = 0, writes = 1 } = {}): Series => ({
  [`longhorn_volume_last_backup_at{volume="${name}"}`]: `${backupAt}x1700`,
  [`longhorn_volume_write_iops{volume="${name}"}`]: `${writes}x1700`,
  [`kube_persistentvolume_info{persistentvolume="${name}",storageclass="${storageClass}"}`]: "1x1700",
});

/** By service and alert. Beside what breaks, most have something that looks alike and must stay silent. */
const cases: Readonly<Record<string, Readonly<Record<string, Case>>>> = {
  longhorn: {
    VolumeFaulted: {
      ...inTheSecondHour,
      labels: { pvc: "a" },
      series: {
        'longhorn_volume_robustness{pvc="a",state="faulted"}': rises,
        'longhorn_volume_robustness{pvc="b",state="unknown"}': rises,
      },
    },
    VolumeDegraded: {
      ...inTheSecondHour,
      labels: { pvc: "a" },
      series: {
        'longhorn_volume_robustness{pvc="a",state="degraded"}': rises,
        'longhorn_volume_robustness{pvc="rebuilding",state="degraded"}': "0x100 1x30",
      },
    },
    VolumeBackupFailed: {
      ...inTheSecondHour,
      labels: { volume: "a" },
      series: { 'longhorn_backup_state{volume="a"}': "2x60 4x70", 'longhorn_backup_state{volume="b"}': "2x60 3x70" },
    },
    VolumeBackupTooOld: {
      quiet: "49h",
      fires: "51h",
      labels: { pvc: "a" },
      series: {
        'longhorn_volume_last_backup_at{pvc="a"}': "60x3100",
        'longhorn_volume_write_iops{pvc="a"}': "1x3100",
        'longhorn_volume_last_backup_at{pvc="idle"}': "60x3100",
        'longhorn_volume_write_iops{pvc="idle"}': "0x3000 1x100",
        'longhorn_volume_last_backup_at{pvc="cache"}': "0x3100",
        'longhorn_volume_write_iops{pvc="cache"}': "1x3100",
      },
    },
    VolumeNeverBackedUp: {
      quiet: "26h",
      fires: "27h",
      labels: { volume: "a" },
      series: {
        'kube_cronjob_info{cronjob="daily-backup"}': "1x1700",
        ...volume("a", "longhorn-replicated"),
        ...volume("saved", "longhorn-replicated", { backupAt: 60 }),
        ...volume("unused", "longhorn-replicated", { writes: 0 }),
        ...volume("cache", "longhorn-local-no-backup"),
        ...volume("claimed", "longhorn-2-copies-no-backup-0a1b2c"),
      },
    },
  },
  metallb: {
    AddressNotAnnounced: {
      ...inTheSecondHour,
      labels: { service: "a", ip: "10.0.0.1" },
      series: {
        'kube_service_status_load_balancer_ingress{service="a",ip="10.0.0.1"}': "1x130",
        'metallb_speaker_announced{ip="10.0.0.1",node="one"}': "1x60 stale",
        'kube_service_status_load_balancer_ingress{service="moves",ip="10.0.0.2"}': "1x130",
        'metallb_speaker_announced{ip="10.0.0.2",node="one"}': "1x60 stale",
        'metallb_speaker_announced{ip="10.0.0.2",node="two"}': "_x62 1x70",
      },
    },
    LoadBalancerConfigStale: {
      ...inTheSecondHour,
      labels: {},
      series: { metallb_k8s_client_config_stale_bool: rises },
    },
  },
  "kube-vip": {
    ApiAddressNotHeld: {
      ...inTheSecondHour,
      labels: {},
      series: {
        'kube_lease_renew_time{namespace="kube-system",lease="plndr-cp-lock"}': "0+60x60 3600x70",
        'kube_lease_renew_time{namespace="kube-system",lease="kube-scheduler"}': "0+60x130",
      },
    },
    ApiAddressFlaps: {
      ...inTheSecondHour,
      labels: {},
      series: {
        'kube_pod_container_status_restarts_total{namespace="kube-system",container="kube-vip"}': "0x30 2x29 2+0.2x70",
        'kube_pod_container_status_restarts_total{namespace="kube-system",container="coredns"}': "0+1x130",
      },
    },
  },
  "system-upgrade-controller": {
    UpgradeStuck: {
      ...inTheSecondHour,
      labels: { job_name: "apply-k3s-servers-on-a" },
      series: {
        'kube_job_status_active{namespace="system-upgrade-controller",job_name="apply-k3s-servers-on-a"}': "1x130",
        'kube_job_status_active{namespace="system-upgrade-controller",job_name="apply-k3s-servers-on-b"}': "1x9 0x120",
      },
    },
  },
  "cloudnative-pg": {
    WalArchiveFailing: {
      ...inTheSecondHour,
      labels: { pod: "main-1" },
      series: {
        ...roles,
        'cnpg_pg_stat_archiver_last_archived_time{pod="main-1"}': "10x130",
        'cnpg_pg_stat_archiver_last_failed_time{pod="main-1"}': "5x60 3600+60x70",
        'cnpg_pg_stat_archiver_last_archived_time{pod="main-2"}': "1x130",
        'cnpg_pg_stat_archiver_last_failed_time{pod="main-2"}': "2x130",
      },
    },
    DatabaseBackupTooOld: {
      quiet: "28h",
      fires: "30h",
      labels: { pod: "main-1" },
      series: {
        ...roles,
        'barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{pod="main-1"}': "60x2000",
        'barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{pod="main-2"}': "60x2000",
      },
    },
    StandbyLags: {
      ...inTheSecondHour,
      labels: { pod: "main-2" },
      series: {
        'cnpg_pg_replication_lag{pod="main-2"}': "0x60 0+60x70",
        'cnpg_pg_replication_is_wal_receiver_up{pod="main-2"}': "1x130",
        'cnpg_pg_replication_lag{pod="copy-1"}': "900x130",
        'cnpg_pg_replication_is_wal_receiver_up{pod="copy-1"}': "0x130",
      },
    },
  },
  minio: {
    ObjectStoreDriveOffline: {
      ...inTheSecondHour,
      labels: {},
      series: {
        'minio_cluster_drive_offline_total{pod="a"}': rises,
        'minio_cluster_drive_offline_total{pod="b"}': rises,
      },
    },
    ObjectStoreNearlyFull: {
      ...inTheSecondHour,
      labels: {},
      series: {
        minio_cluster_capacity_usable_free_bytes: "16x60 14x70",
        minio_cluster_capacity_usable_total_bytes: "100x130",
      },
    },
  },
  traefik: {
    RequestsFail: {
      ...inTheSecondHour,
      labels: { service: "a" },
      series: {
        'traefik_service_requests_total{service="a",code="502"}': grows,
        'traefik_service_requests_total{service="busy",code="500"}': grows,
        'traefik_service_requests_total{service="busy",code="200"}': "0+500x130",
        'traefik_service_requests_total{service="idle",code="500"}': "0+0.5x130",
      },
    },
  },
  "external-secrets": {
    SecretNotSynced: {
      ...inTheSecondHour,
      labels: { name: "a" },
      series: {
        'externalsecret_status_condition{name="a",condition="Ready",status="False"}': rises,
        'externalsecret_status_condition{name="b",condition="Ready",status="True"}': rises,
      },
    },
  },
  vault: {
    VaultVoterLost: {
      ...inTheSecondHour,
      labels: { namespace: "vault" },
      series: {
        'vault_core_active{namespace="vault",pod="vault-0"}': "1x130",
        'vault_autopilot_healthy{namespace="vault",pod="vault-0"}': "1x60 0x70",
        'vault_core_active{namespace="vault",pod="led-before"}': "0x130",
        'vault_autopilot_healthy{namespace="vault",pod="led-before"}': "0x130",
        'vault_core_active{namespace="other",pod="led-before"}': "0x130",
        'vault_autopilot_healthy{namespace="other",pod="led-before"}': "0x130",
      },
    },
  },
  harbor: {
    HarborReplicationFailing: {
      ...inTheSecondHour,
      labels: { namespace: "a" },
      series: {
        'harbor_jobservice_task_total{namespace="a",type="REPLICATION",status="fail"}': grows,
        'harbor_jobservice_task_total{namespace="once",type="REPLICATION",status="fail"}': "1x100 2x30",
        'harbor_jobservice_task_total{namespace="b",type="REPLICATION",status="success"}': grows,
        'harbor_jobservice_task_total{namespace="b",type="IMAGE_SCAN",status="fail"}': grows,
      },
    },
  },
  valkey: { CacheDown: { ...inTheSecondHour, labels: {}, series: { redis_up: "1x60 0x70" } } },
  alloy: { LogsDropped: { ...inTheSecondHour, labels: {}, series: { loki_write_dropped_entries_total: grows } } },
  loki: {
    LogsDiscarded: { ...inTheSecondHour, labels: {}, series: { loki_discarded_samples_total: grows } },
    LogsNotStored: {
      ...inTheSecondHour,
      labels: {},
      series: {
        'loki_s3_request_duration_seconds_count{status_code="500"}': grows,
        'loki_s3_request_duration_seconds_count{status_code="404"}': "0+1x130",
      },
    },
  },
};

describe("alerts of the platform, in the real evaluator", () => {
  before(hasPromtool);

  for (const [name, ofService] of Object.entries(cases)) {
    const service = catalogue.find((one) => one.name === name);
    const all =
      name === "kube-vip"
        ? kubeVipAlerts
        : service!.alerts!({ instance: name, namespace: name, args: { clusters: {}, snapshots: {} } });
    for (const [alert, { series, labels, quiet, fires }] of Object.entries(ofService)) {
      it(`${name}: ${alert} is silent after ${quiet}, and fires once after ${fires}`, () => {
        alertsFire({ rules: all.filter((rule) => rule.alert === alert) }, series, [
          { alert, at: quiet, labels: [] },
          { alert, at: fires, labels: [labels] },
        ]);
      });
    }
  }
});
