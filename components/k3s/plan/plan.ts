import { createHash } from "node:crypto";
import { urlHost, type Privileges } from "@isthmus/core";
import { checksumFindings } from "../settings/checksums.ts";
import { kubeletFindings } from "../settings/kubelet-arguments.ts";
import { cniFindings } from "./cni-findings.ts";
import type { InstalledCni } from "../files/cni.ts";
import type { ClusterFinding } from "../settings/finding.ts";
import { cniFile, manifestsFolder, nodeFiles, type HostFile } from "../files/config.ts";
import { kubeVipAccess } from "../files/kube-vip.ts";
import { joinOrder, toldOf, type JoinOrder, type K3sNode } from "./node.ts";
import type { K3sSettings } from "../settings/schema.ts";

/** A cluster, in plain data. */
export interface ClusterFacts {
  /** The cluster's name, usually the site's. */
  readonly name: string;
  /** In the order in which they join; the first server starts the cluster. */
  readonly nodes: readonly K3sNode[];
  readonly settings: K3sSettings;
  /** Lines for the nodes' hosts files: what k3s has to find without a name server. Default: none. */
  readonly names?: string;
  /** `controller`: system-upgrade-controller replaces the k3s of nodes that run. Default: our scripts do. */
  readonly upgradedBy?: "controller" | undefined;
  /** Default: flannel, unless the settings turn it off. */
  readonly cni?: InstalledCni | undefined;
}

export interface NodePlan {
  readonly node: K3sNode;
  /** What lies on the host before k3s starts, but for tokens, the way to join and the registration. */
  readonly files: readonly HostFile[];
}

export interface ClusterPlan extends Pick<ClusterFacts, "upgradedBy"> {
  readonly name: string;
  readonly settings: K3sSettings;
  /** Says which cluster this is, at a time when its kubeconfig is not known: it never changes in a cluster's life. */
  readonly clusterIdentifier: string;
  readonly apiAddress: string;
  /** Absent: flannel, or what an adopted cluster has. */
  readonly cni?: InstalledCni;
  /** The first server starts the cluster; then each waits for the one before it. Agents come after all of them. */
  readonly order: JoinOrder<NodePlan>;
}

/** What is done to which node in which order. */
export function planCluster({ name, nodes, settings: stated, names, upgradedBy, cni }: ClusterFacts): ClusterPlan {
  const settings: K3sSettings = cni === undefined ? stated : { ...stated, flannel: "none" };
  const onServers = cni === undefined ? [] : [cniFile(cni, settings)];
  const { servers, lanes } = joinOrder(nodes, settings.agentLanes);
  const planned = (node: K3sNode): NodePlan => ({
    node: toldOf(node),
    files: [...nodeFiles(node, settings, names), ...(node.role === "server" ? onServers : [])],
  });
  return {
    name,
    settings,
    ...(upgradedBy && { upgradedBy }),
    clusterIdentifier: clusterIdentifier(name, settings),
    apiAddress: settings.api.address,
    ...(cni === undefined ? {} : { cni }),
    order: { servers: servers.map(planned), lanes: lanes.map((lane) => lane.map(planned)) },
  };
}

/** All nodes of a plan, servers first. */
export function plannedNodes({ order }: ClusterPlan): readonly NodePlan[] {
  return [...order.servers, ...order.lanes.flat()];
}

/** The files of objects that k3s applies, as YAML. All servers have the same. */
export const manifestTexts = ({ order }: ClusterPlan): readonly string[] =>
  (order.servers[0]?.files ?? [])
    .filter(({ path }) => path.startsWith(`${manifestsFolder}/`))
    .map(({ content }) => content);

interface ToldOfCluster {
  readonly name: string;
  readonly nodes: readonly object[];
  readonly settings: K3sSettings;
  readonly manifests: readonly string[];
  /** Of the pods in its manifests. */
  readonly privileges: Privileges;
}

/** What a cluster's component says of it: plain data, so that policies see it in a plan, too. */
export const toldOfCluster = (
  plan: ClusterPlan,
  programs: Readonly<Record<string, readonly string[]>> = {},
): ToldOfCluster => ({
  name: plan.name,
  nodes: plannedNodes(plan).map(({ node }) => ({ ...node, programs: programs[node.name] ?? [] })),
  settings: plan.settings,
  manifests: manifestTexts(plan),
  privileges: { hostAccess: plan.settings.api.kind === "kube-vip" ? [kubeVipAccess] : [] },
});

/** Name and networks are what cannot change without another cluster. */
export function clusterIdentifier(name: string, settings: Pick<K3sSettings, "clusterCidr" | "serviceCidr">): string {
  const digest = createHash("sha256").update(`${settings.clusterCidr} ${settings.serviceCidr}`).digest("hex");
  return `${name}-${digest.slice(0, 8)}`;
}

/** What k3s would refuse, or what would be lost later, reported in advance. */
export function clusterFindings({ nodes, settings, cni }: ClusterFacts): readonly ClusterFinding[] {
  return [...cniFindings(nodes, settings, cni), ...checksumFindings(nodes, settings), ...kubeletFindings(settings)];
}

/** Where a server or an agent may look for the cluster, as hosts of a URL, without repetition. */
export function joinCandidates(node: K3sNode, apiAddress: string, servers: readonly string[]): readonly string[] {
  const api = urlHost(apiAddress);
  // A server joins a member rather than an address that moves; an agent keeps the address that outlives any server.
  return [...new Set(node.role === "server" ? [...servers, api] : [api, ...servers])];
}
