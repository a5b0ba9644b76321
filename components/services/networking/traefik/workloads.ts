import { below, nodesOpenTo, type Admission, type Spread, type Workload } from "@isthmus/core";
import { isBalanced } from "./reach.ts";
import type { Context } from "./schema.ts";
import { connectorLabels, connectorPort } from "./tunnel.ts";

/** Kept apart for certain where a node more than replicas is there. One alone would only be down while it is replaced. */
const apart = ({ args: { replicas }, site }: Context): Spread[] => [
  { over: "host", required: false },
  { over: "node", required: replicas > 1 && nodesOpenTo(site.topology).length > replicas },
];

export function proxy(context: Context): Workload {
  const { instance, args, site, from } = context;
  const { daemonSet = false } = args;
  return {
    name: "traefik",
    controller: daemonSet ? "DaemonSet" : "Deployment",
    members: daemonSet ? { perNode: true } : { perSite: { [site.name]: args.replicas } },
    selector: { "app.kubernetes.io/name": "traefik", "app.kubernetes.io/instance": instance },
    requests: { memory: "128Mi", cpu: "100m" },
    sizedBy: daemonSet ? [] : [below(from, "replicas")],
    limits: { memory: "256Mi" },
    architectures: ["amd64", "arm64"],
    // Its address is announced; assigning it anew is not needed.
    uses: isBalanced(args) ? [{ capability: "loadBalancer", to: ["read"] }] : [],
    reads: { kind: "any" },
    writes: { kind: "any" },
    restarts: { by: "itself", within: "1m" },
    runsOn: { required: [], preferred: [], tolerations: [], spread: daemonSet ? [] : apart(context) },
    reaches: [],
    admits: [
      ...openPorts(context).map((port): Admission => ({ port, from: ["anybody"] })),
      { port: 9100, from: ["metrics"] },
    ],
  };
}

/** The ports of the pods behind 80 and 443. */
function openPorts({ args }: Context): readonly number[] {
  if (args.tunnel !== undefined) return [];
  return args.overlay === undefined ? [8000, 8443] : [8443];
}

/** cloudflared: as many as Traefik has replicas, and spread like them. */
export function connectors(context: Context): Workload[] {
  if (context.args.tunnel === undefined) return [];
  return [
    {
      ...proxy({ ...context, args: { ...context.args, daemonSet: false } }),
      name: "tunnel",
      selector: connectorLabels(context),
      requests: { memory: "64Mi", cpu: "20m" },
      admits: [{ port: connectorPort, from: ["metrics"] }],
    },
  ];
}
