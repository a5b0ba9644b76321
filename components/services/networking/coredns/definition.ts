import {
  addressAfter,
  cidrRange,
  defineService,
  nodesOpenTo,
  type ObjectPlan,
  type ServiceContext,
  type Taint,
  type Workload,
} from "@isthmus/core";
import { z } from "zod";

/** The tenth address of the services' network: https://docs.k3s.io/cli/server (`--cluster-dns`) */
const placeOfDns = 10;

/** What k3s' own manifest tolerates: https://github.com/k3s-io/k3s/blob/v1.34.3%2Bk3s1/manifests/coredns.yaml */
const tolerations: readonly Taint[] = [
  { key: "CriticalAddonsOnly", effect: "NoSchedule" },
  { key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" },
];

/** The cluster's own DNS. It knows the names of all sites' services, too. */
export const coredns = defineService({
  name: "coredns",
  summary: "CoreDNS tells pods what names lead to. k3s brings it; it runs on two nodes where there are two.",
  priority: "system",
  schema: z.strictObject({}),
  broughtByK3s: { disabledBy: "coredns" },
  requires: () => [],
  provides: ["dns"],
  offers: ({ site }) => ({
    dns: { resolver: addressAfter(cidrRange(site.kubernetes.serviceCidr).first, placeOfDns).toString() },
  }),
  grants: () => ({ dns: () => ({}) }),
  footprint: (context) => ({ workloads: [servers(context)], podSecurity: "privileged", looksNamesUp: false }),
  watched: () => ({ namespace: "kube-system", names: "coredns" }),
  charts: () => [],
  objects: (context) => (membersOf(context) > 1 ? [atLeastTwo(context)] : []),
});

type Context = ServiceContext<unknown>;

const membersOf = ({ site }: Context): number => Math.min(2, nodesOpenTo(site.topology, tolerations).length);

function servers(context: Context): Workload {
  return {
    name: "server",
    controller: "Deployment",
    members: { perSite: { [context.site.name]: membersOf(context) } },
    selector: { "k8s-app": "kube-dns" },
    requests: { memory: "70Mi", cpu: "100m" },
    limits: { memory: "170Mi" },
    architectures: ["amd64", "arm64"],
    uses: [],
    reads: { kind: "any" },
    writes: { kind: "nothing" },
    restarts: { by: "itself", within: "1m" },
    runsOn: { required: [], preferred: [], tolerations, spread: [{ over: "node", required: true }] },
    reaches: [],
  };
}

/**
 * k3s' manifest says nothing of replicas, which makes one: with its node all names would be gone for six minutes. An autoscaler whose
 * least is two keeps two, whatever it can measure, and nothing of k3s' own manifest is changed.
 * https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/podautoscaler/horizontal.go (reconcileAutoscaler)
 */
function atLeastTwo({ from }: Context): ObjectPlan {
  return {
    id: "two-servers",
    from,
    manifest: {
      apiVersion: "autoscaling/v2",
      kind: "HorizontalPodAutoscaler",
      metadata: { name: "isthmus-coredns", namespace: "kube-system" },
      spec: {
        scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "coredns" },
        minReplicas: 2,
        maxReplicas: 2,
      },
    },
  };
}
