import { tolerates, type Taint } from "@isthmus/core";
import type { InstalledCni } from "../files/cni.ts";
import { defineRule } from "../rules.ts";
import type { ClusterFinding } from "../settings/finding.ts";
import type { K3sSettings } from "../settings/schema.ts";
import { taintText, type K3sNode } from "./node.ts";

const cniMissingRule = defineRule({
  id: "cni-missing",
  severity: "high",
  summary: "The cluster has a pod network.",
  fix: "Set `kubernetes.flannel` to `vxlan`, `host-gw` or `wireguard-native`, or add `services.calico`; `none` alone is for adopting a cluster that has its own CNI.",
  docs: "docs/guide/pod-network.md",
});

const cniTwiceRule = defineRule({
  id: "cni-twice",
  severity: "high",
  summary: "A CNI is installed only where the cluster has no other.",
  fix: "Remove `kubernetes.flannel`, or the service; an adopted cluster keeps the CNI that it has.",
  docs: "docs/guide/pod-network.md",
});

const cniNotInstallableRule = defineRule({
  id: "cni-not-installable",
  severity: "high",
  summary: "k3s can install the CNI on the first server.",
  fix: "Take other taints than `node-role.kubernetes.io/control-plane` and `CriticalAddonsOnly` off the first server, and keep charts in a registry.",
  docs: "docs/guide/pod-network.md",
});

/** Nodes are Ready with a pod network only, and nothing comes before they are. A cluster that is taken over has its own already. */
export function cniFindings(
  nodes: readonly K3sNode[],
  settings: K3sSettings,
  cni: InstalledCni | undefined,
): readonly ClusterFinding[] {
  if (cni !== undefined) return [...rivals(settings, cni), ...obstacles(nodes, cni)];
  if (settings.flannel !== "none" || settings.adopt !== undefined) return [];
  return [
    {
      rule: cniMissingRule.id,
      about: "flannel",
      problem: `"none" leaves the pod network to another CNI, and no service provides one: the first server would never become Ready`,
      fix: "set `flannel` to `vxlan`, `host-gw` or `wireguard-native`, or add `services.calico` or the service own-cni; `none` alone is for a cluster with its own CNI that is taken over with `adopt`",
    },
  ];
}

/** `vxlan` is the default, and cannot be told from a key that was left out. */
function rivals({ flannel, adopt }: K3sSettings, { name }: InstalledCni): readonly ClusterFinding[] {
  const backend = {
    about: "flannel",
    problem: `"${flannel}" is a backend of flannel, which does not run beside ${name}`,
    fix: `remove \`flannel\`, or the service that installs ${name}`,
  };
  const adopted = {
    about: "adopt",
    problem: `a cluster that is taken over has its pod network already, and ${name} would be installed beside it`,
    fix: `remove the service that installs ${name}; if the cluster runs without flannel, declare \`kubernetes.flannel: none\``,
  };
  return [...(["vxlan", "none"].includes(flannel) ? [] : [backend]), ...(adopt === undefined ? [] : [adopted])].map(
    (finding) => ({ rule: cniTwiceRule.id, ...finding }),
  );
}

/** What Helm's job tolerates, beside a node that is not Ready: https://github.com/k3s-io/helm-controller/blob/v0.17.7/pkg/controllers/chart/chart.go (job) */
const toleratedByHelm: readonly Taint[] = [
  { key: "CriticalAddonsOnly", effect: "NoSchedule" },
  { key: "CriticalAddonsOnly", effect: "NoExecute" },
  { key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" },
  { key: "node-role.kubernetes.io/etcd", effect: "NoExecute" },
];

function obstacles(nodes: readonly K3sNode[], { name, chartMirror }: InstalledCni): readonly ClusterFinding[] {
  const first = nodes.find(({ role }) => role === "server");
  const taints = (first?.taints ?? []).filter((taint) => !tolerates(toleratedByHelm, taint));
  const tainted = {
    problem: `the first server, ${first?.name ?? ""}, has the taint ${taints.map(taintText).join(", ")}, which k3s' job that installs ${name} does not tolerate: the server would never become Ready`,
    fix: "remove it from `taints` of that server; `workloadsOnServers: false` also keeps pods away",
  };
  const folder = {
    problem: `k3s installs ${name} from a server, which cannot read the charts in the folder "${chartMirror ?? ""}" of this computer`,
    fix: "push the charts to a registry that the servers reach, and write its address (oci://…) as `chartMirror`",
  };
  const isFolder = chartMirror !== undefined && !chartMirror.startsWith("oci://");
  return [...(taints.length > 0 ? [tainted] : []), ...(isFolder ? [folder] : [])].map((finding) => ({
    rule: cniNotInstallableRule.id,
    ...finding,
  }));
}
