import type { ReleasePlan, ServiceContext } from "@isthmus/core";
import { charts } from "../pins.ts";
import { collecting } from "./configuration.ts";
import type { Args } from "./schema.ts";
import { otlpPort, relayingTraces } from "./traces.ts";

export const port = 12_345;

const fromHost = [
  { name: "volatile-journal", path: "/run/log" },
  { name: "machine-id", path: "/etc/machine-id" },
];

export function alloyRelease({
  instance,
  namespace,
  args: { traces = false },
  site,
  needs,
}: ServiceContext<Args>): ReleasePlan {
  const relaying = traces ? relayingTraces(needs.get("traces").otlp) : "";
  return {
    name: instance,
    namespace,
    chart: charts.alloy,
    timeout: "10m",
    values: {
      fullnameOverride: instance,
      crds: { create: false },
      // It asks for the pods of its node, and for nothing else. The chart writes both lists into one role, and fails where one is empty.
      rbac: {
        rules: [{ apiGroups: [""], resources: ["pods"], verbs: ["get", "list"] }],
        clusterRules: [{ apiGroups: [""], resources: ["pods"], verbs: ["watch"] }],
      },
      // A changed configuration starts the pods anew.
      configReloader: { enabled: false },
      alloy: {
        configMap: { content: collecting({ site: site.name, endpoint: needs.get("logs").endpoint }) + relaying },
        ...(traces ? { extraPorts: [{ name: "otlp-http", port: otlpPort, targetPort: otlpPort }] } : {}),
        enableReporting: false,
        mounts: {
          varlog: true,
          extra: [
            ...fromHost.map(({ name, path }) => ({ name, mountPath: path, readOnly: true })),
            { name: "positions", mountPath: "/tmp" },
          ],
        },
        securityContext: {
          allowPrivilegeEscalation: false,
          readOnlyRootFilesystem: true,
          capabilities: { drop: ["ALL"] },
          seccompProfile: { type: "RuntimeDefault" },
        },
      },
      // Each knows the pods of its own node only.
      ...(traces ? { service: { internalTrafficPolicy: "Local" } } : {}),
      controller: {
        podAnnotations: { "prometheus.io/scrape": "true", "prometheus.io/port": String(port) },
        volumes: {
          extra: [
            ...fromHost.map(({ name, path }) => ({ name, hostPath: { path } })),
            // How far it has read. A new pod reads its node's files once more, and the store keeps equal lines once.
            { name: "positions", emptyDir: { sizeLimit: "64Mi" } },
          ],
        },
      },
    },
    pods: {
      collector: {
        requests: "alloy.resources.requests",
        limits: "alloy.resources.limits",
        affinity: "controller.affinity",
        tolerations: "controller.tolerations",
        priority: "controller.priorityClassName",
      },
    },
  };
}
