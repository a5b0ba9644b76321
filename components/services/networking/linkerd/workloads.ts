import {
  amountOf,
  below,
  keptApart,
  mebibytes,
  together,
  type PodPlaces,
  type StatedHostAccess,
  type Workload,
} from "@isthmus/core";
import { placesOfAmounts, type Amounts } from "./part.ts";
import type { Context } from "./schema.ts";

/** Beside the containers of each pod of the mesh, and of the control plane's own. */
export const proxy = { requests: { memory: "24Mi", cpu: "10m" }, limits: { memory: "128Mi" } } as const;
const controller = { requests: { memory: "48Mi", cpu: "10m" }, limits: { memory: "250Mi" } } as const;
/** Two of the three that run beside one another as `destination`. */
export const validator: Amounts = controller;
export const policy: Amounts = controller;

interface Part {
  readonly name: string;
  /** Where the chart has what its main container takes. */
  readonly at: string;
  readonly others: readonly Amounts[];
  readonly admits: Workload["admits"];
}

/** Ports: https://github.com/linkerd/linkerd2/tree/edge-26.8.3/charts/linkerd-control-plane/templates */
const parts: readonly Part[] = [
  {
    name: "identity",
    at: "identityResources",
    others: [proxy],
    admits: [{ port: 8080, from: ["mesh"] }],
  },
  {
    name: "destination",
    at: "destinationResources",
    others: [proxy, validator, policy],
    admits: [
      { port: 8086, from: ["mesh"] },
      { port: 8090, from: ["mesh"] },
      { port: 8443, from: ["apiServer"] },
      { port: 9443, from: ["apiServer"] },
    ],
  },
  {
    name: "proxy-injector",
    at: "proxyInjectorResources",
    others: [proxy],
    admits: [{ port: 8443, from: ["apiServer"] }],
  },
];

export const workloads = ({ args, site, from }: Context): Workload[] =>
  parts.map(({ name, others, admits }) => ({
    name,
    controller: "Deployment",
    members: { perSite: { [site.name]: args.replicas } },
    selector: { "linkerd.io/control-plane-component": name },
    sizedBy: [below(from, "replicas")],
    requests: together(controller.requests, ...others.map(({ requests }) => requests)),
    limits: {
      memory: mebibytes([controller, ...others].reduce((total, { limits }) => total + amountOf(limits.memory), 0)),
    },
    architectures: ["amd64", "arm64"],
    uses: [{ capability: "certificates", to: ["start"] }],
    reads: { kind: "any" },
    writes: { kind: "any" },
    restarts: { by: "itself", within: "3m" },
    runsOn: args.replicas > 1 ? keptApart({ byNode: true }) : keptApart({ byNode: false }),
    reaches: [],
    admits,
  }));

/** The chart has one value for all three. */
const once = { byChart: "it has one value for all of its parts" } as const;

export const places: Readonly<Record<string, PodPlaces>> = Object.fromEntries(
  parts.map(({ name, at, others }, index) => [
    name,
    {
      ...placesOfAmounts(at, others),
      replicas: index === 0 ? "controllerReplicas" : once,
      rollout: index === 0 ? "deploymentStrategy" : once,
      affinity: { byChart: "it keeps its parts on nodes of their own by itself" },
      tolerations: once,
      priority: index === 0 ? "priorityClassName" : once,
    },
  ]),
);

export const hostAccess: readonly StatedHostAccess[] = parts.map(({ name }) => ({
  pods: name,
  has: ["capability NET_ADMIN", "capability NET_RAW"],
  why: "before anything else of the pod starts, linkerd-init leads the connections of the pod's own network through the proxy",
}));
