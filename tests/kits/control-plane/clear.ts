import { setTimeout as sleep } from "node:timers/promises";
import type { KubernetesObject } from "../../../cli/lib/charts/kubernetes.ts";
import { Refusal, type Api } from "./api.ts";

/** Everything that decides where pods go, those first that make others. */
const kinds = [
  ["autoscaling/v2", "HorizontalPodAutoscaler"],
  ["apps/v1", "Deployment"],
  ["apps/v1", "StatefulSet"],
  ["apps/v1", "DaemonSet"],
  ["apps/v1", "ReplicaSet"],
  ["policy/v1", "PodDisruptionBudget"],
  ["v1", "Pod"],
  ["v1", "PersistentVolumeClaim"],
  ["v1", "PersistentVolume"],
  ["storage.k8s.io/v1", "StorageClass"],
  ["v1", "Node"],
] as const;

/** Takes a site's nodes and pods out of a cluster, and waits until they are gone; what else it has stays. */
export async function clear(api: Api): Promise<void> {
  const deadline = Date.now() + 60_000;
  for (;;) {
    const left: KubernetesObject[] = [];
    for (const [apiVersion, kind] of kinds) {
      const objects = await api.list({ apiVersion, kind });
      await Promise.all(objects.map((one) => remove(api, one)));
      left.push(...objects);
    }
    if (left.length === 0) return;
    if (Date.now() > deadline)
      throw new Error(`still there: ${left.map(({ kind, metadata }) => `${kind} ${metadata.name}`).join(", ")}`);
    await sleep(200);
  }
}

async function remove(api: Api, object: KubernetesObject): Promise<void> {
  try {
    await api.remove(object, "?gracePeriodSeconds=0&propagationPolicy=Background");
  } catch (error) {
    if (!(error instanceof Refusal) || error.status !== 404) throw error;
  }
}
