import { defineService, hostCidr, podSubnetCount, podSubnetStart, type SiteFacts } from "@isthmus/core";
import { z } from "zod";

/** k3s' own network between pods. How it carries packets between nodes stands under `kubernetes.flannel`: no node starts without. */
export const flannel = defineService({
  name: "flannel",
  summary: "Flannel gives pods their addresses and carries packets between nodes. k3s brings it.",
  schema: z.strictObject({}),
  broughtByK3s: { notWith: { flannel: "none" } },
  requires: () => [],
  provides: ["cni"],
  // k3s enforces NetworkPolicies beside it: https://docs.k3s.io/networking/networking-services#network-policy-controller
  offers: ({ site }) => ({ cni: { name: "flannel", builtIn: true, nodesComeFrom: nodesComeFrom(site) } }),
  footprint: () => ({ workloads: [], podSecurity: "privileged", looksNamesUp: false }),
  charts: () => [],
  objects: () => [],
});

/** Parts are given out one after the other, also to a node in the place of another; etcd takes no object above 1.5 MiB. */
const mostNodes = 4096;

/**
 * The first address of each node's own part of the pods' network, which no pod ever has. Those of all parts are listed, so that a node
 * that joins is let in at once. With `host-gw` nodes have their own addresses.
 */
function nodesComeFrom({ kubernetes: { flannel: backend, podCidr }, networks }: SiteFacts): readonly string[] {
  if (backend === "host-gw") return networks.filter(({ nodes }) => nodes.length > 0).map(({ cidr }) => cidr);
  const count = Math.min(podSubnetCount(podCidr), mostNodes);
  return Array.from({ length: count }, (_, index) => hostCidr(podSubnetStart(podCidr, index)));
}
