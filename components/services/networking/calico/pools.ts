import { addressAfter, cidrRange, prefixLength } from "@isthmus/core";

/**
 * Calico's pools in the pods' network. A node reaches pods of other nodes from the address of its VXLAN device, which Calico picks from any
 * pool that allows tunnels. With a pool for nothing else, a NetworkPolicy can admit nodes without admitting pods. Nodes get the first
 * sixteenth, pods the second half; what is between them is free for pools of one's own. A running cluster depends on this layout.
 */
export function poolsOf(podCidr: string): { readonly nodes: string; readonly pods: string } {
  const { first } = cidrRange(podCidr);
  const prefix = prefixLength(podCidr);
  const middle = addressAfter(first, 2 ** (31 - prefix));
  return { nodes: `${first.toString()}/${String(prefix + 4)}`, pods: `${middle.toString()}/${String(prefix + 1)}` };
}
