import type { ChartPin } from "@isthmus/core";

/** Charts of this concern, exactly. Renovate reads the comment above an entry. `kubeVersion` is that of the chart's Chart.yaml at that version. */
export const charts = {
  // renovate: datasource=helm depName=cloudnative-pg registryUrl=https://cloudnative-pg.github.io/charts
  cloudnativePg: {
    name: "cloudnative-pg",
    version: "0.29.0",
    kubeVersion: ">=1.29.0-0",
    repository: "https://cloudnative-pg.github.io/charts",
  },
  // renovate: datasource=helm depName=plugin-barman-cloud registryUrl=https://cloudnative-pg.github.io/charts
  barmanCloud: {
    name: "plugin-barman-cloud",
    version: "0.7.0",
    kubeVersion: ">=1.29.0-0",
    repository: "https://cloudnative-pg.github.io/charts",
  },
  // renovate: datasource=helm depName=minio registryUrl=https://charts.min.io/
  minio: { name: "minio", version: "5.4.0", repository: "https://charts.min.io/" },
} as const satisfies Readonly<Record<string, ChartPin>>;

/** Images that objects of ours run; those of charts are the chart's. Each exists for amd64 and arm64. */
export const images = {
  // With the time of its build: without it, the tag is moved to each new one.
  // https://github.com/cloudnative-pg/artifacts/blob/12d8b52f384890a03b9041f8b7679f80aa76cc3f/image-catalogs/catalog-standard-trixie.yaml
  // renovate: datasource=docker depName=ghcr.io/cloudnative-pg/postgresql
  postgresql: "ghcr.io/cloudnative-pg/postgresql:18.4-202608130737-standard-trixie",
  // That of the plugin's chart, so that restore tests read archives with the Barman that wrote them.
  // https://github.com/cloudnative-pg/plugin-barman-cloud/blob/v0.13.0/containers/Dockerfile.sidecar
  // renovate: datasource=docker depName=ghcr.io/cloudnative-pg/plugin-barman-cloud-sidecar
  barman: "ghcr.io/cloudnative-pg/plugin-barman-cloud-sidecar:v0.13.0",
  // What preview proposes for a cluster that needs VectorChord. Immich accepts VectorChord from 0.3 to below 2.
  // renovate: datasource=docker depName=ghcr.io/tensorchord/cloudnative-vectorchord
  vectorChord: "ghcr.io/tensorchord/cloudnative-vectorchord:18.6-1.1.1",
  // That of MinIO's chart: nodes have it already.
  // renovate: datasource=docker depName=quay.io/minio/mc
  minioClient: "quay.io/minio/mc:RELEASE.2024-11-21T17-21-54Z",
  // With long-term support: https://mariadb.org/about/#maintenance-policy
  // renovate: datasource=docker depName=docker.io/library/mariadb
  mariadb: "docker.io/library/mariadb:11.8.10",
  // renovate: datasource=docker depName=docker.io/prom/mysqld-exporter
  mysqldExporter: "docker.io/prom/mysqld-exporter:v0.21.0",
  // renovate: datasource=docker depName=docker.io/valkey/valkey
  valkey: "docker.io/valkey/valkey:9.1.4",
  // renovate: datasource=docker depName=docker.io/oliver006/redis_exporter
  redisExporter: "docker.io/oliver006/redis_exporter:v1.97.0",
  // Its etcdutl restores snapshots of k3s.
  // renovate: datasource=docker depName=quay.io/coreos/etcd
  etcd: "quay.io/coreos/etcd:v3.6.10",
  // renovate: datasource=docker depName=docker.io/rclone/rclone
  rclone: "docker.io/rclone/rclone:1.71.2",
} as const;
