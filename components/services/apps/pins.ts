import type { ChartPin } from "@isthmus/core";

/** Charts of this concern, exactly. Renovate reads the comment above an entry. `kubeVersion` is that of the chart's Chart.yaml at that version. */
export const charts = {
  // renovate: datasource=helm depName=nvidia-device-plugin registryUrl=https://nvidia.github.io/k8s-device-plugin
  nvidiaDevicePlugin: {
    name: "nvidia-device-plugin",
    version: "0.20.0",
    kubeVersion: ">= 1.10.0-0",
    repository: "https://nvidia.github.io/k8s-device-plugin",
  },
  // renovate: datasource=helm depName=reloader registryUrl=https://stakater.github.io/stakater-charts
  reloader: {
    name: "reloader",
    version: "2.2.16",
    repository: "https://stakater.github.io/stakater-charts",
  },
  // renovate: datasource=helm depName=litmus-core registryUrl=https://litmuschaos.github.io/litmus-helm
  litmus: {
    name: "litmus-core",
    version: "3.29.0",
    repository: "https://litmuschaos.github.io/litmus-helm",
  },
} as const satisfies Readonly<Record<string, ChartPin>>;

/** Images of backup jobs and apps. Those of databases are the same as their servers', since pg_dump refuses a server newer than itself. */
export const images = {
  // Alpine with jq: https://github.com/restic/restic/blob/v0.18.1/docker/Dockerfile.release
  // renovate: datasource=docker depName=docker.io/restic/restic
  restic: "docker.io/restic/restic:0.18.1",
  // renovate: datasource=docker depName=ghcr.io/cloudnative-pg/postgresql
  postgresql: "ghcr.io/cloudnative-pg/postgresql:18.4-202608130737-standard-trixie",
  // renovate: datasource=docker depName=docker.io/library/mariadb
  mariadb: "docker.io/library/mariadb:11.8.10",
  // Receives the files that `import compose` copies.
  // renovate: datasource=docker depName=docker.io/library/busybox
  busybox: "docker.io/library/busybox:1.38.0",
  // renovate: datasource=docker depName=docker.io/henrygd/beszel
  beszel: "docker.io/henrygd/beszel:0.18.8",
  // renovate: datasource=docker depName=ghcr.io/squat/generic-device-plugin
  devicePlugin: "ghcr.io/squat/generic-device-plugin:0.2.0",
  // renovate: datasource=docker depName=ghcr.io/gtsteffaniak/filebrowser
  filebrowser: "ghcr.io/gtsteffaniak/filebrowser:1.5.8-stable",
  // renovate: datasource=docker depName=ghcr.io/home-assistant/home-assistant
  homeAssistant: "ghcr.io/home-assistant/home-assistant:2026.7.4",
  // renovate: datasource=docker depName=ghcr.io/immich-app/immich-server
  immich: "ghcr.io/immich-app/immich-server:v2.6.3",
  // renovate: datasource=docker depName=docker.io/litmuschaos/go-runner
  litmusExperiments: "docker.io/litmuschaos/go-runner:3.29.0",
  // renovate: datasource=docker depName=docker.io/rancher/system-upgrade-controller
  systemUpgradeController: "docker.io/rancher/system-upgrade-controller:v0.20.1",
  // renovate: datasource=docker depName=docker.io/jc21/nginx-proxy-manager
  nginxProxyManager: "docker.io/jc21/nginx-proxy-manager:2.15.1",
  // renovate: datasource=docker depName=docker.io/pihole/pihole
  pihole: "docker.io/pihole/pihole:2026.07.2",
} as const;
