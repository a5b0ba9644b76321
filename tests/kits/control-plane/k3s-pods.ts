import { mapAt, textAt, type Json, type KubernetesObject } from "../../../cli/lib/charts/kubernetes.ts";

const tolerations = [
  { key: "CriticalAddonsOnly", operator: "Exists" },
  { key: "node-role.kubernetes.io/control-plane", operator: "Exists", effect: "NoSchedule" },
];

interface Part {
  readonly name: string;
  readonly app: string;
  readonly requests?: Readonly<Record<string, string>>;
  readonly more?: object;
}

/** https://github.com/k3s-io/k3s/issues/12433 */
const oneOnEachNode = {
  topologySpreadConstraints: [
    {
      maxSkew: 1,
      topologyKey: "kubernetes.io/hostname",
      whenUnsatisfiable: "DoNotSchedule",
      labelSelector: { matchLabels: { "k8s-app": "kube-dns" } },
    },
  ],
};

/**
 * Pods that k3s brings, as much of them as the scheduler sees: https://github.com/k3s-io/k3s/tree/v1.34.3%2Bk3s1/manifests (coredns.yaml,
 * metrics-server/). What metrics-server asks for is in what the plan keeps of each node.
 */
export const k3sPods: readonly KubernetesObject[] = [
  { name: "coredns", app: "kube-dns", requests: { cpu: "100m", memory: "70Mi" }, more: oneOnEachNode },
  { name: "metrics-server", app: "metrics-server" },
].map(({ name, app, requests, more }: Part) => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name, namespace: "kube-system" },
  spec: {
    selector: { matchLabels: { "k8s-app": app } },
    template: {
      metadata: { labels: { "k8s-app": app } },
      spec: { tolerations, ...more, containers: [{ name, image: "nobody-pulls-it", resources: { requests } }] },
    },
  },
}));

/** The Deployment of the Traefik that k3s brings, with what a HelmChartConfig among the objects says: https://docs.k3s.io/add-ons/helm */
export const bundledTraefik = (objects: readonly KubernetesObject[]): readonly KubernetesObject[] =>
  objects
    .filter(({ kind, metadata }) => kind === "HelmChartConfig" && metadata.name === "traefik")
    .map((config) => {
      const values = JSON.parse(textAt(config, "spec", "valuesContent") ?? "{}") as Json;
      const labels = { "app.kubernetes.io/name": "traefik", "app.kubernetes.io/instance": "traefik-kube-system" };
      const containers = [{ name: "traefik", image: "nobody-pulls-it", resources: values["resources"] }];
      const pod = { affinity: values["affinity"], tolerations: values["tolerations"], containers };
      const template = { metadata: { labels }, spec: pod };
      return {
        apiVersion: "apps/v1",
        kind: "Deployment",
        metadata: { name: "traefik", namespace: "kube-system" },
        spec: { replicas: mapAt(values, "deployment")["replicas"], selector: { matchLabels: labels }, template },
      };
    });
