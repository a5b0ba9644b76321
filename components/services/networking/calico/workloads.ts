import { taintsOf, type Footprint, type SiteFacts, type Taint, type Workload } from "@isthmus/core";

/** https://github.com/tigera/operator/blob/v1.42.3/pkg/render/typha.go */
export const typhaPort = 5473;

/** https://github.com/tigera/operator/blob/v1.42.3/pkg/common/autoscale.go (GetExpectedTyphaScale) */
function typhasFor(nodes: number): number {
  if (nodes <= 4) return nodes <= 2 ? 1 : 2;
  return Math.max(3, Math.floor(nodes / 200) + 2);
}

/**
 * Taints of a node that waits for its network, or is cordoned. By default operator and Typha tolerate every taint, `unreachable` too, and
 * would stay on a dead node for ever.
 */
const notInService: readonly Taint[] = [
  { key: "node.kubernetes.io/not-ready", effect: "NoSchedule" },
  { key: "node.kubernetes.io/not-ready", effect: "NoExecute" },
  { key: "node.kubernetes.io/network-unavailable", effect: "NoSchedule" },
  { key: "node.kubernetes.io/unschedulable", effect: "NoSchedule" },
];

/** Calico publishes no figures for requests: these are estimates, with limits far above them, as no pod starts without Calico. */
export function footprint({ name: site, topology: { nodes } }: SiteFacts): Footprint {
  const taints = taintsOf(nodes);
  const part = (name: string, members: number, tolerations: readonly Taint[]): Workload => ({
    name,
    controller: "operator",
    members: { perSite: { [site]: members } },
    selector: { "k8s-app": `calico-${name}` },
    requests: { memory: "64Mi", cpu: "20m" },
    limits: { memory: "512Mi" },
    architectures: ["amd64", "arm64"],
    uses: [],
    // Running pods keep their network without it; changes do not take effect.
    reads: { kind: "nothing" },
    writes: { kind: "any" },
    restarts: { by: "itself", within: "2m" },
    runsOn: { required: [], preferred: [], tolerations, spread: [] },
    reaches: [],
  });
  const early = [...notInService, ...taints];
  const workloads: readonly Workload[] = [
    { ...part("operator", 1, early), controller: "Deployment", selector: { "k8s-app": "tigera-operator" } },
    {
      ...part("node", 1, taints),
      members: { perNode: true },
      requests: { memory: "192Mi", cpu: "100m" },
      limits: { memory: "1Gi" },
      reads: { kind: "any" },
    },
    {
      ...part("typha", typhasFor(nodes.length), early),
      // Each takes its port on its node.
      runsOn: { required: [], preferred: [], tolerations: early, spread: [{ over: "node", required: true }] },
    },
    part("kube-controllers", 1, taints),
  ];
  const hooks = [
    { name: "tigera-operator-uninstall", controller: "Job", requests: { memory: "0Mi", cpu: "0m" } },
  ] as const;
  return { workloads, hooks, podSecurity: "privileged", looksNamesUp: false };
}
