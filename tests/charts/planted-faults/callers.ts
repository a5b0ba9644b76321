import type { ReleaseFacts } from "../../../cli/lib/charts/facts.ts";
import { pods, type PlantedFault } from "./spoil.ts";

const services =
  (name: string, change: (service: ReleaseFacts["services"][number]) => ReleaseFacts["services"][number]) =>
  (facts: ReleaseFacts): ReleaseFacts => ({
    ...facts,
    services: facts.services.map((one) => (one.name === name ? change(one) : one)),
  });

const leadingTo = (targetPort: string) => (service: ReleaseFacts["services"][number]) => ({
  ...service,
  ports: service.ports.map((port) => ({ ...port, targetPort })),
});

/** Faults in who comes to pods: what charts say, against the network policies of ours. */
export const faultsInCallers: readonly PlantedFault[] = [
  [
    "a webhook that listens at another port",
    "cert-manager",
    services("cert-manager-webhook", leadingTo("healthcheck")),
    /^callers-let-in cert-manager: the API server is turned away from port 6080 of the pods in cert-manager$/,
  ],
  [
    "a webhook that a program registers while it runs",
    "longhorn",
    services("longhorn-admission-webhook", leadingTo("9501")),
    /^callers-let-in longhorn: the API server is turned away from port 9501 of the pods in longhorn$/,
  ],
  [
    "a further API that a pod serves",
    "minio",
    (facts) => ({
      ...facts,
      apiBackends: [
        { by: "APIService v1.example.com", service: { name: "minio-console", namespace: "minio", port: 9001 } },
      ],
    }),
    /^callers-let-in minio: the API server is turned away from port 9001 of the pods in minio$/,
  ],
  [
    "a route that leads to another port",
    "longhorn",
    services("longhorn-frontend", leadingTo("8001")),
    /^callers-let-in longhorn: traefik-private is turned away from port 8001 of the pods in longhorn$/,
  ],
  [
    "an address for a Service that was for the cluster alone",
    "monitoring",
    services("monitoring-alertmanager", (one) => ({ ...one, type: "LoadBalancer" })),
    /^callers-let-in monitoring: a client from outside is turned away from port 9093 of the pods in monitoring$/,
  ],
  [
    "pods that ask to be measured",
    "metallb",
    pods("metallb-controller", (one) => ({ ...one, measuredAt: [9121] })),
    /^callers-let-in metallb: Prometheus is turned away from port 9121 of the pods in metallb$/,
  ],
  [
    "a monitor that goes through the wrong proxy",
    "monitoring",
    (facts) => ({
      ...facts,
      monitors: [
        {
          kind: "PodMonitor",
          name: "manager",
          namespace: "monitoring",
          namespaces: ["longhorn"],
          selector: { matchLabels: { app: "longhorn-manager" } },
          ports: ["9500"],
          proxy: "http://monitoring-grafana.monitoring.svc:80",
        },
      ],
    }),
    /^callers-let-in monitoring: Prometheus' proxy is turned away from port 9500 of the pods in longhorn$/,
  ],
  [
    "a monitor of another namespace",
    "monitoring",
    (facts) => ({
      ...facts,
      monitors: [
        ...facts.monitors,
        {
          kind: "PodMonitor",
          name: "operator",
          namespace: "monitoring",
          namespaces: ["cloudnative-pg"],
          selector: { matchLabels: { "app.kubernetes.io/name": "cloudnative-pg" } },
          ports: ["metrics"],
        },
      ],
    }),
    /^callers-let-in monitoring: Prometheus is turned away from port 8080 of the pods in cloudnative-pg$/,
  ],
];
