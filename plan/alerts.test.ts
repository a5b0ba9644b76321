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
    const service = catalogue.find((one) => one.name === name)!;
    const all = service.alerts!({ instance: name, namespace: name, args: { clusters: {} } });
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
