import { defineService, fullName, taintsOf, type ServiceContext, type Workload } from "@isthmus/core";
import { alerts } from "./alerts.ts";
import { dashboard } from "./dashboard.ts";
import { chartNotes } from "./chart-notes.ts";
import { alloyRelease, port } from "./release.ts";
import { schema, type Args } from "./schema.ts";
import { otlpPort } from "./traces.ts";

/** Brings the logs of every node to the site's store. Facts: https://grafana.com/docs/alloy/latest/collect/logs-in-kubernetes/ */
export const alloy = defineService<Args>({
  name: "alloy",
  summary:
    "Grafana Alloy reads the logs of every pod, and the journal of every node with that of k3s, and sends them to the store of logs.",
  schema,
  requires: ({ traces }) => (traces === true ? ["logs", "traces"] : ["logs"]),
  provides: ["traces"],
  notAdvised: ["traces"],
  providing: ({ traces }) => (traces === true ? ["traces"] : []),
  offers: ({ instance, namespace, args, needs }) =>
    args.traces === true
      ? { traces: { ...needs.get("traces"), otlp: `http://${fullName({ service: instance, namespace })}:${otlpPort}` } }
      : {},
  footprint: (context) => ({ workloads: [collector(context)], podSecurity: "privileged" }),
  privileges: () => ({
    hostAccess: [
      {
        pods: "collector",
        has: ["hostPath /var/log read-only", "hostPath /run/log read-only", "hostPath /etc/machine-id read-only"],
        why: "logs of pods and of the node's own services are files there, which belong to root",
      },
    ],
  }),
  alerts: () => alerts,
  dashboard,
  chartNotes,
  charts: (context) => [alloyRelease(context)],
  objects: () => [],
});

function collector({ instance, args, site }: ServiceContext<Args>): Workload {
  return {
    name: "collector",
    controller: "DaemonSet",
    members: { perNode: true },
    selector: { "app.kubernetes.io/name": "alloy", "app.kubernetes.io/instance": instance },
    requests: { memory: "96Mi", cpu: "20m" },
    limits: { memory: "256Mi" },
    architectures: ["amd64", "arm64"],
    // Until the store is back it reads no further; files stay where they are.
    uses: [
      { capability: "logs", to: ["write"] },
      ...(args.traces === true ? [{ capability: "traces", to: [], without: "traces are dropped" } as const] : []),
    ],
    reads: { kind: "nothing" },
    writes: { kind: "any" },
    restarts: { by: "itself", within: "2m" },
    runsOn: { required: [], preferred: [], tolerations: taintsOf(site.topology.nodes), spread: [] },
    reaches: [],
    admits: [
      { port, from: ["metrics"] },
      ...(args.traces === true ? [{ port: otlpPort, from: ["traces"] } as const] : []),
    ],
  };
}
