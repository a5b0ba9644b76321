import { listAt, mapAt, textsAt, type KubernetesObject } from "../../../cli/lib/charts/kubernetes.ts";
import type { Api } from "./api.ts";

/** What the apps' device plugins would tell the kubelets, as their arguments say, if every node had the device. */
export async function plugDevices(api: Api, objects: readonly KubernetesObject[]): Promise<void> {
  const resources = objects
    .flatMap((object) => listAt(mapAt(object, "spec", "template", "spec"), "containers"))
    .filter(({ name }) => name === "device-plugin")
    .map((container) => {
      const args = container["args"] as readonly string[];
      const valueOf = (flag: string): string => args[args.indexOf(flag) + 1] ?? "";
      const { name } = JSON.parse(valueOf("--device")) as { readonly name: string };
      return [`${valueOf("--domain")}/${name}`, "1"] as const;
    });
  if (resources.length === 0) return;
  const capacity = Object.fromEntries(resources);
  for (const node of await api.list({ apiVersion: "v1", kind: "Node" }))
    await api.merge(node, { status: { capacity, allocatable: capacity } }, "/status");
}

/** k3s' class for NVIDIA's runtime (https://docs.k3s.io/advanced#nvidia-container-runtime), and one graphics card at each node that says it has one. */
export async function plugGraphicsCards(api: Api): Promise<void> {
  await api.apply({
    apiVersion: "node.k8s.io/v1",
    kind: "RuntimeClass",
    metadata: { name: "nvidia" },
    handler: "nvidia",
  });
  const capacity = { "nvidia.com/gpu": "1" };
  for (const node of await api.list({ apiVersion: "v1", kind: "Node" }))
    if (textsAt(node.metadata, "labels")["nvidia.com/gpu.present"] === "true")
      await api.merge(node, { status: { capacity, allocatable: capacity } }, "/status");
}
