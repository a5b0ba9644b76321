import {
  addressBits,
  below,
  keyText,
  podSubnetCount,
  podSubnetPrefix,
  prefixLength,
  type Finding,
} from "@isthmus/core";
import type { Model, SiteModel } from "../load.ts";
import { defineRule } from "../rules.ts";

const clusterNetworkSizeRule = defineRule({
  id: "cluster-network-size",
  severity: "high",
  summary: "The pods' and services' networks have room for the nodes, and a size that Kubernetes accepts.",
  fix: "Set `kubernetes.clusterCidr` or `kubernetes.serviceCidr` to a network of the size that the finding names. Neither can be changed once the cluster runs.",
  docs: "docs/reference/site.md#kubernetes",
});

/** https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/nodeipam/ipam/cidrset/cidr_set.go (`clusterSubnetMaxDiff`) */
const mostSubnetBits = 16;
/** https://github.com/kubernetes/kubernetes/blob/v1.34.3/cmd/kube-apiserver/app/options/validation.go (`maxCIDRBits`) */
const mostServiceBits = 20;
/** k3s gives cluster DNS the tenth address: https://github.com/k3s-io/k3s/blob/v1.34.3%2Bk3s1/pkg/cli/server/server.go */
const fewestServiceBits = 4;

/** Networks inside a cluster have room for its nodes, and a size that Kubernetes accepts. They cannot be changed later. */
export function checkClusterNetworks({ sites }: Model): Finding[] {
  return sites.flatMap((site) => [...pods(site), ...services(site)]);
}

const nodesText = (count: number): string => (count === 1 ? "1 node" : `${count} nodes`);

function pods(site: SiteModel): Finding[] {
  const { clusterCidr } = site.kubernetes;
  const nodePrefix = podSubnetPrefix(clusterCidr);
  const widestPods = nodePrefix - mostSubnetBits;
  const at = below(site.from, "kubernetes", "clusterCidr");
  if (prefixLength(clusterCidr) < widestPods)
    return [
      {
        rule: clusterNetworkSizeRule.id,
        at,
        problem: `"${clusterCidr}" is wider than Kubernetes allows`,
        fix: `set ${keyText(at)} to a network between /${widestPods} and /${nodePrefix}: each node takes a /${nodePrefix} of it`,
      },
    ];
  const room = podSubnetCount(clusterCidr);
  const nodes = site.nodes.length;
  if (nodes <= room) return [];
  const needed = nodePrefix - Math.ceil(Math.log2(nodes));
  return [
    {
      rule: clusterNetworkSizeRule.id,
      at,
      problem: `"${clusterCidr}" has room for the pods of ${nodesText(room)}, a /${nodePrefix} each, and the site has ${nodes}`,
      fix: `set ${keyText(at)} to a /${needed} or wider; it cannot be changed once the cluster runs`,
    },
  ];
}

function services(site: SiteModel): Finding[] {
  const { serviceCidr } = site.kubernetes;
  const prefix = prefixLength(serviceCidr);
  const widestServices = addressBits(serviceCidr) - mostServiceBits;
  const narrowestServices = addressBits(serviceCidr) - fewestServiceBits;
  if (prefix >= widestServices && prefix <= narrowestServices) return [];
  const why =
    prefix < widestServices
      ? "is wider than the API server takes"
      : "has no tenth address, which is that of cluster DNS";
  const at = below(site.from, "kubernetes", "serviceCidr");
  return [
    {
      rule: clusterNetworkSizeRule.id,
      at,
      problem: `"${serviceCidr}" ${why}`,
      fix: `set ${keyText(at)} to a network between /${widestServices} and /${narrowestServices}`,
    },
  ];
}
