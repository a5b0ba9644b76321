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

/** What a snapshot of a VM says of itself. `why`: its entry in `neverRestored`. */
export const useOfSnapshot = (why: string | undefined): string =>
  why === undefined ? "It may be rolled back." : `For reading files only. After a rollback ${why}: rebuild it instead.`;

const isServer = ({ role }: VmNode): boolean => role === "server";
