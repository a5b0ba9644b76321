import { confined, fullName, type ObjectPlan, type PodPlaces } from "@isthmus/core";
import { images } from "../pins.ts";
import { environmentFrom } from "./connections.ts";
import { secretsOf } from "./names.ts";
import type { Context } from "./schema.ts";
import { labelsOf } from "./workloads.ts";

const nameOf = ({ instance }: Pick<Context, "instance">): string => `${instance}-trivy`;
const port = 8443;

/** How core learns of it: https://github.com/goharbor/harbor/blob/v2.15.1/src/lib/config/metadata/metadatalist.go */
export function trivyEnvironment(context: Context): readonly object[] {
  if (!context.args.trivy) return [];
  const host = fullName({ service: nameOf(context), namespace: context.namespace });
  return [
    { name: "WITH_TRIVY", value: "true" },
    { name: "TRIVY_ADAPTER_URL", value: `https://${host}:${port}` },
  ];
}

const template = "spec.template.spec";
const places: PodPlaces = {
  replicas: "spec.replicas",
  requests: `${template}.containers.0.resources.requests`,
  limits: `${template}.containers.0.resources.limits`,
  affinity: `${template}.affinity`,
  tolerations: `${template}.tolerations`,
  priority: `${template}.priorityClassName`,
};

/**
 * Trivy as the chart would run it. The chart writes the cache's URL into its environment by itself, and knows no way to say another one. It keeps
 * nothing: what it knows of vulnerabilities it fetches again.
 */
export function trivyObjects(context: Context): readonly ObjectPlan[] {
  if (!context.args.trivy) return [];
  const { namespace, from } = context;
  const labels = labelsOf(context, "trivy");
  const metadata = { name: nameOf(context), namespace, labels };
  const spec = { selector: labels, ports: [{ name: "https", port, targetPort: "https" }] };
  return [
    {
      id: "trivy",
      from,
      after: ["object/connections", "object/authorities", "object/certificate"],
      pods: { trivy: places },
      manifest: {
        apiVersion: "apps/v1",
        kind: "Deployment",
        metadata,
        spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: podOf(context) } },
      },
    },
    { id: "trivy-service", from, manifest: { apiVersion: "v1", kind: "Service", metadata, spec } },
  ];
}

/** https://github.com/goharbor/harbor-helm/blob/v1.19.1/templates/trivy/trivy-sts.yaml */
function podOf(context: Context) {
  const { tls, authorities } = secretsOf(context);
  const cache = "/home/scanner/.cache";
  const settings = {
    SCANNER_TRIVY_CACHE_DIR: `${cache}/trivy`,
    SCANNER_TRIVY_REPORTS_DIR: `${cache}/reports`,
    SCANNER_API_SERVER_ADDR: `:${port}`,
    INTERNAL_TLS_ENABLED: "true",
    SCANNER_API_SERVER_TLS_KEY: "/etc/harbor/ssl/trivy/tls.key",
    SCANNER_API_SERVER_TLS_CERTIFICATE: "/etc/harbor/ssl/trivy/tls.crt",
  };
  return {
    automountServiceAccountToken: false,
    securityContext: {
      runAsNonRoot: true,
      runAsUser: 10_000,
      runAsGroup: 10_000,
      fsGroup: 10_000,
      seccompProfile: { type: "RuntimeDefault" },
    },
    containers: [
      {
        name: "trivy",
        image: images.trivyAdapter,
        env: [...Object.entries(settings).map(([name, value]) => ({ name, value })), ...environmentFrom(context).trivy],
        ports: [{ name: "https", containerPort: port }],
        readinessProbe: { httpGet: { path: "/probe/ready", port: "https", scheme: "HTTPS" } },
        resources: {},
        // It begins by adding authorities to those of its image.
        securityContext: { ...confined, readOnlyRootFilesystem: false },
        volumeMounts: [
          { name: "cache", mountPath: cache },
          { name: "tls", mountPath: "/etc/harbor/ssl/trivy", readOnly: true },
          { name: "authorities", mountPath: "/harbor_cust_cert/custom-ca.crt", subPath: "ca.crt", readOnly: true },
        ],
      },
    ],
    volumes: [
      { name: "cache", emptyDir: { sizeLimit: "5Gi" } },
      { name: "tls", secret: { secretName: tls, defaultMode: 0o440 } },
      { name: "authorities", secret: { secretName: authorities, defaultMode: 0o440 } },
    ],
  };
}
