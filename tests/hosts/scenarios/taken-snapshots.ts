import type { DeployedCluster } from "../../../cli/lib/cluster/deployed.ts";
import { takeSnapshot } from "../../../cli/lib/cluster/snapshots.ts";
import type { aServer } from "../../kits/site/cluster-state.ts";

/**
 * Snapshots that are gone although one was kept that had arrived before. The store is pruned by that time, not by the one in a name, and
 * a slow server's upload may be overtaken. Both maps give it in seconds: which of the same second goes is not said.
 */
export function goneTooEarly(seen: ReadonlyMap<string, number>, kept: ReadonlyMap<string, number>): readonly string[] {
  const oldest = Math.min(...kept.values());
  return [...seen].filter(([name, arrived]) => !kept.has(name) && arrived > oldest).map(([name]) => name);
}

/** Schedules: never in the time of a test, and often enough, where a minute takes two seconds. */
export const [seldom, often] = ["0 0 29 2 *", "*/2 * * * *"];

/** What a server's scheduled snapshots begin with. */
export async function scheduledName(server: ReturnType<typeof aServer>): Promise<string> {
  const name = await server.ok("sed -n 's/^etcd-snapshot-name: //p' /etc/rancher/k3s/config.yaml.d/*");
  return `${name.trim() || "etcd-snapshot"}-`;
}

/** Puts snapshots into the store as other clusters name theirs: with k3s' default, and with another id. */
export const ofFormerClusters = async (cluster: DeployedCluster): Promise<readonly string[]> => [
  await takeSnapshot(cluster, "etcd-snapshot"),
  await takeSnapshot(cluster, "etcd-snapshot-00000000"),
];
