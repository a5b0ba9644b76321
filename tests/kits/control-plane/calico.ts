import { mapAt, type Json, type KubernetesObject } from "../../../cli/lib/charts/kubernetes.ts";
import type { SitePlan } from "../../../plan/plans.ts";

/**
 * What Calico's operator makes of the Installation that its chart hands to it, as much as the scheduler sees. After tigera/operator v1.42.3:
 * pkg/render/node.go, pkg/render/typha.go, pkg/render/kubecontrollers/kube-controllers.go, pkg/common/autoscale.go.
 */
export function madeByCalico({ services, facts }: SitePlan): readonly KubernetesObject[] {
  const release = services.flatMap(({ releases }) => releases).find(({ chart }) => chart.name === "tigera-operator");
  if (release === undefined) return [];
  const made = (name: string, override: string, own: { spec?: Json; pod?: Json }): KubernetesObject => {
    const kind = override.endsWith("DaemonSet") ? "DaemonSet" : "Deployment";
    const given = mapAt(release.values, "installation", override, "spec", "template", "spec");
    const [container] = given["containers"] as readonly Json[];
    const labels = { "k8s-app": name };
    const pod = { ...own.pod, ...given, containers: [{ ...container, image: "nobody-pulls-it" }] };
    const spec = { ...own.spec, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } };
    return { apiVersion: "apps/v1", kind, metadata: { name, namespace: release.namespace }, spec };
  };
  const nodes = facts.topology.nodes.length;
  const typhas = nodes <= 2 ? 1 : nodes <= 4 ? 2 : 3;
  // It has its port on its node: no two share one.
  const term = { labelSelector: { matchLabels: { "k8s-app": "calico-typha" } }, topologyKey: "kubernetes.io/hostname" };
  const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
  return [
    made("calico-node", "calicoNodeDaemonSet", { pod: { tolerations: [{ operator: "Exists" }] } }),
    made("calico-typha", "typhaDeployment", { spec: { replicas: typhas }, pod: { affinity } }),
    made("calico-kube-controllers", "calicoKubeControllersDeployment", {}),
  ];
}
