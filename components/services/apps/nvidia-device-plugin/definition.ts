import {
  defineService,
  gpuLabel,
  taintsOf,
  wholeNamespace,
  type HostAccess,
  type ReleasePlan,
  type ServiceContext,
  type Workload,
} from "@isthmus/core";
import { z } from "zod";
import { charts } from "../pins.ts";
import { chartNotes } from "./chart-notes.ts";

const schema = z.strictObject({});
type Args = z.output<typeof schema>;
type Context = ServiceContext<Args>;

/** https://github.com/NVIDIA/k8s-device-plugin/blob/v0.20.0/deployments/helm/nvidia-device-plugin/templates/daemonset-device-plugin.yml */
const folders: readonly HostAccess[] = [
  "hostPath /var/lib/kubelet/device-plugins",
  "hostPath /run/nvidia/mps",
  "hostPath /run/nvidia/mps/shm",
  "hostPath /var/run/cdi",
];

/** Graphics processors for pods. k3s finds NVIDIA's runtime on a node by itself, and brings the RuntimeClass `nvidia`: https://docs.k3s.io/advanced */
export const nvidiaDevicePlugin = defineService<Args>({
  name: "nvidia-device-plugin",
  summary: `NVIDIA's device plugin gives graphics processors to pods, on nodes with the label ${gpuLabel}.`,
  priority: "system",
  schema,
  requires: () => [],
  provides: ["gpus"],
  footprint: (context) => ({ workloads: [plugin(context)], podSecurity: "privileged" }),
  privileges: () => ({
    hostAccess: [
      {
        pods: "plugin",
        has: folders,
        why: "it tells the kubelet of the processors, by a socket in a folder of the node",
      },
    ],
  }),
  chartNotes,
  watched: wholeNamespace,
  charts: (context) => [release(context)],
  objects: () => [],
});

const plugin = ({ instance, site }: Context): Workload => ({
  name: "plugin",
  controller: "DaemonSet",
  members: { perNode: true },
  selector: { "app.kubernetes.io/name": "nvidia-device-plugin", "app.kubernetes.io/instance": instance },
  requests: { memory: "32Mi", cpu: "10m" },
  limits: { memory: "128Mi" },
  architectures: ["amd64", "arm64"],
  uses: [],
  reads: { kind: "nothing" },
  writes: { kind: "nothing" },
  restarts: { by: "itself", within: "2m" },
  runsOn: {
    required: [{ key: gpuLabel, values: ["true"] }],
    preferred: [],
    tolerations: taintsOf(site.topology.nodes.filter(({ labels }) => labels[gpuLabel] === "true")),
    spread: [],
  },
  reaches: [],
});

const release = ({ instance, namespace }: Context): ReleasePlan => ({
  name: instance,
  namespace,
  chart: charts.nvidiaDevicePlugin,
  timeout: "10m",
  values: { fullnameOverride: instance, runtimeClassName: "nvidia" },
  pods: {
    plugin: {
      requests: "resources.requests",
      limits: "resources.limits",
      affinity: "affinity",
      tolerations: "tolerations",
    },
  },
});
