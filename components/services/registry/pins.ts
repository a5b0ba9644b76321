import type { ChartPin } from "@isthmus/core";

/** Charts of this concern, exactly. Renovate reads the comment above an entry. */
export const charts = {
  // renovate: datasource=helm depName=harbor registryUrl=https://helm.goharbor.io
  harbor: {
    name: "harbor",
    version: "1.19.1",
    repository: "https://helm.goharbor.io",
  },
} as const satisfies Readonly<Record<string, ChartPin>>;

/** Images that objects of ours run; those of charts are the chart's. */
export const images = {
  // renovate: datasource=docker depName=docker.io/goharbor/trivy-adapter-photon
  trivyAdapter: "docker.io/goharbor/trivy-adapter-photon:v2.15.1",
  // renovate: datasource=docker depName=docker.io/goharbor/nginx-photon
  nginx: "docker.io/goharbor/nginx-photon:v2.15.1",
} as const;
