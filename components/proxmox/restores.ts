import type { SiteVms, VmNode } from "./plan-types.ts";

/** VMs whose peers rely on what they have stored, by name, each with what going back in time would break. */
export function neverRestored({
  nodes,
  voters = nodes.filter(isServer).length,
  hasReplicas = false,
}: SiteVms): Readonly<Record<string, string>> {
  return Object.fromEntries(
    nodes.flatMap((node) => {
      if (isServer(node) && voters > 1)
        return [[node.name, "its etcd member forgets votes and writes that it has confirmed"]];
      return hasReplicas ? [[node.name, "its Longhorn replicas hold older data than the cluster believes"]] : [];
    }),
  );
}

const isServer = ({ role }: VmNode): boolean => role === "server";
