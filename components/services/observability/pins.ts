import type { ChartPin } from "@isthmus/core";

/** Charts of this concern, exactly. Renovate reads the comment above an entry. `kubeVersion` is that of the chart's Chart.yaml at that version. */
export const charts = {
  // renovate: datasource=docker depName=ghcr.io/prometheus-community/charts/prometheus-operator-crds
  prometheusOperatorCrds: {
    name: "prometheus-operator-crds",
    version: "31.0.1",
    kubeVersion: ">=1.16.0-0",
    repository: "oci://ghcr.io/prometheus-community/charts/prometheus-operator-crds",
  },
  // renovate: datasource=docker depName=ghcr.io/prometheus-community/charts/kube-prometheus-stack
  kubePrometheusStack: {
    name: "kube-prometheus-stack",
    version: "88.5.3",
    kubeVersion: ">=1.25.0-0",
    repository: "oci://ghcr.io/prometheus-community/charts/kube-prometheus-stack",
  },
  // renovate: datasource=docker depName=ghcr.io/prometheus-community/charts/prometheus-blackbox-exporter
  blackboxExporter: {
    name: "prometheus-blackbox-exporter",
    version: "11.17.2",
    kubeVersion: ">=1.21.0-0",
    repository: "oci://ghcr.io/prometheus-community/charts/prometheus-blackbox-exporter",
  },
  // renovate: datasource=docker depName=ghcr.io/grafana-community/helm-charts/loki
  loki: {
    name: "loki",
    version: "18.11.0",
    kubeVersion: ">=1.25.0-0",
    repository: "oci://ghcr.io/grafana-community/helm-charts/loki",
  },
  // renovate: datasource=docker depName=ghcr.io/grafana-community/helm-charts/tempo
  tempo: {
    name: "tempo",
    version: "2.2.4",
    repository: "oci://ghcr.io/grafana-community/helm-charts/tempo",
  },
  // renovate: datasource=docker depName=ghcr.io/prometheus-community/charts/prometheus-smartctl-exporter
  smartctlExporter: {
    name: "prometheus-smartctl-exporter",
    version: "0.17.1",
    repository: "oci://ghcr.io/prometheus-community/charts/prometheus-smartctl-exporter",
  },
  // renovate: datasource=helm depName=alloy registryUrl=https://grafana.github.io/helm-charts
  alloy: {
    name: "alloy",
    version: "1.11.1",
    repository: "https://grafana.github.io/helm-charts",
  },
} as const satisfies Readonly<Record<string, ChartPin>>;

/** Images that objects of ours run; those of charts are the chart's. Each exists for amd64 and arm64. */
export const images = {
  // renovate: datasource=docker depName=docker.io/nginx/nginx-unprivileged
  nginx: "docker.io/nginx/nginx-unprivileged:1.30.8-alpine3.24",
  // renovate: datasource=docker depName=docker.io/prompve/prometheus-pve-exporter
  pveExporter: "docker.io/prompve/prometheus-pve-exporter:3.10.0",
  // renovate: datasource=docker depName=ghcr.io/druggeri/nut_exporter
  nutExporter: "ghcr.io/druggeri/nut_exporter:3.2.5",
  // renovate: datasource=docker depName=quay.io/thanos/thanos
  thanos: "quay.io/thanos/thanos:v0.42.4",
} as const;
