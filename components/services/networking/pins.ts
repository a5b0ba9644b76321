import type { ChartPin } from "@isthmus/core";

/** Charts of this concern, exactly. Renovate reads the comment above an entry. `kubeVersion` is that of the chart's Chart.yaml at that version. */
export const charts = {
  // renovate: datasource=helm depName=tigera-operator registryUrl=https://docs.tigera.io/calico/charts
  calico: {
    name: "tigera-operator",
    version: "v3.32.1",
    repository: "https://docs.tigera.io/calico/charts",
  },
  // renovate: datasource=helm depName=crd.projectcalico.org.v1 registryUrl=https://docs.tigera.io/calico/charts
  calicoCrds: {
    name: "crd.projectcalico.org.v1",
    version: "v3.32.1",
    repository: "https://docs.tigera.io/calico/charts",
  },
  // renovate: datasource=helm depName=metallb registryUrl=https://metallb.github.io/metallb
  metallb: {
    name: "metallb",
    version: "0.16.1",
    kubeVersion: ">= 1.19.0-0",
    repository: "https://metallb.github.io/metallb",
  },
  // renovate: datasource=docker depName=quay.io/jetstack/charts/cert-manager
  certManager: {
    name: "cert-manager",
    version: "v1.21.1",
    kubeVersion: ">= 1.22.0-0",
    repository: "oci://quay.io/jetstack/charts/cert-manager",
  },
  // renovate: datasource=helm depName=external-dns registryUrl=https://kubernetes-sigs.github.io/external-dns
  externalDns: {
    name: "external-dns",
    version: "1.21.1",
    repository: "https://kubernetes-sigs.github.io/external-dns",
  },
  // renovate: datasource=docker depName=ghcr.io/traefik/helm/traefik
  traefik: {
    name: "traefik",
    version: "41.3.0",
    kubeVersion: ">=1.25.0-0",
    repository: "oci://ghcr.io/traefik/helm/traefik",
  },
  // For the Gateway API v1.5.1 only. The chart gets no more releases, and Traefik 3.8 needs v1.6.1: https://doc.traefik.io/traefik/v3.8/migrate/v3/
  // renovate: datasource=helm depName=traefik-crds registryUrl=https://traefik.github.io/charts
  traefikCrds: {
    name: "traefik-crds",
    version: "1.18.0",
    kubeVersion: ">=1.25.0-0",
    repository: "https://traefik.github.io/charts",
  },
  // renovate: datasource=helm depName=linkerd-control-plane registryUrl=https://helm.linkerd.io/edge
  linkerd: {
    name: "linkerd-control-plane",
    version: "2026.8.3",
    kubeVersion: ">=1.31.0-0",
    repository: "https://helm.linkerd.io/edge",
  },
  // renovate: datasource=helm depName=linkerd-crds registryUrl=https://helm.linkerd.io/edge
  linkerdCrds: {
    name: "linkerd-crds",
    version: "2026.8.3",
    kubeVersion: ">=1.31.0-0",
    repository: "https://helm.linkerd.io/edge",
  },
} as const satisfies Readonly<Record<string, ChartPin>>;

/** Images in the place of those that a chart names. Each exists for amd64 and arm64. */
export const images = {
  // The chart's own, v3.7.11, may give a client the login of another one (CVE-2026-114639).
  // renovate: datasource=docker depName=docker.io/library/traefik
  traefik: "docker.io/library/traefik:v3.7.20",
  // renovate: datasource=docker depName=docker.io/cloudflare/cloudflared
  cloudflared: "docker.io/cloudflare/cloudflared:2026.8.2",
} as const;
