import { manifestTexts } from "@isthmus/k3s";
import type { SitePlan } from "../../../plan/plans.ts";
import type { ObjectFacts, ServiceFacts } from "./facts.ts";
import { objectsIn, type KubernetesObject } from "./kubernetes.ts";
import type { PodFacts } from "./pods.ts";

/** Objects that k3s applies from its folder of manifests. */
export const manifestsOf = (plan: SitePlan): readonly KubernetesObject[] =>
  manifestTexts(plan.cluster).flatMap(objectsIn);

type SomePods = Pick<PodFacts, "name" | "namespace" | "labels" | "containers" | "controller">;

const systemPods = (name: string, labels: SomePods["labels"], ports: SomePods["containers"][number]["ports"]) => ({
  controller: "Deployment",
  name,
  namespace: "kube-system",
  labels,
  containers: [{ name, init: false, image: "", requests: {}, limits: {}, ports }],
});

/**
 * Pods of k3s that others connect to: https://github.com/k3s-io/k3s/blob/v1.34.3+k3s1/manifests/coredns.yaml,
 * https://github.com/k3s-io/k3s/blob/v1.34.3+k3s1/manifests/metrics-server/metrics-server-deployment.yaml
 */
export const k3sPods: readonly SomePods[] = [
  systemPods("coredns", { "k8s-app": "kube-dns" }, [
    { name: "dns", port: 53 },
    { name: "dns-tcp", port: 53 },
    { name: "metrics", port: 9153 },
  ]),
  systemPods("metrics-server", { "k8s-app": "metrics-server" }, [{ name: "https", port: 10250 }]),
];

/** https://github.com/k3s-io/k3s/blob/v1.34.3+k3s1/manifests/metrics-server/metrics-apiservice.yaml */
export const k3sApis: ObjectFacts["apiBackends"] = [
  {
    by: "APIService v1beta1.metrics.k8s.io",
    service: { name: "metrics-server", namespace: "kube-system", port: 443 },
  },
];

/**
 * Services that k3s, the API server and the Prometheus operator keep.
 * https://github.com/k3s-io/k3s/blob/v1.34.3+k3s1/manifests/metrics-server/metrics-server-service.yaml,
 * https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controlplane/controller/kubernetesservice/controller.go,
 * https://github.com/prometheus-operator/prometheus-operator/blob/v0.93.1/pkg/kubelet/controller.go
 */
export const keptServices: readonly ServiceFacts[] = [
  {
    name: "metrics-server",
    namespace: "kube-system",
    type: "ClusterIP",
    labels: { "kubernetes.io/name": "Metrics-server", "kubernetes.io/cluster-service": "true" },
    selector: { "k8s-app": "metrics-server" },
    ports: [{ name: "https", port: 443, targetPort: "https" }],
  },
  {
    name: "kubernetes",
    namespace: "default",
    type: "ClusterIP",
    labels: { component: "apiserver", provider: "kubernetes" },
    selector: {},
    ports: [{ name: "https", port: 443, targetPort: "6443" }],
  },
  {
    name: "kubelet",
    namespace: "kube-system",
    type: "ClusterIP",
    labels: { "app.kubernetes.io/name": "kubelet", "k8s-app": "kubelet" },
    selector: {},
    ports: [
      { name: "https-metrics", port: 10250, targetPort: "10250" },
      { name: "http-metrics", port: 10255, targetPort: "10255" },
      { name: "cadvisor", port: 4194, targetPort: "4194" },
    ],
  },
];
