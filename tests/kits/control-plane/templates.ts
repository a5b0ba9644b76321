import { injectedInto } from "../../../cli/lib/charts/injected.ts";
import { listAt, mapAt, textsAt, type Json, type KubernetesObject } from "../../../cli/lib/charts/kubernetes.ts";
import type { ContainerFacts } from "../../../cli/lib/charts/container-facts.ts";
import type { PodFacts } from "../../../cli/lib/charts/pods.ts";

/** A controller and its pods again, from what is kept of what a chart or an operator made: as much as decides where they go. */
export function controllerOf(pods: PodFacts): KubernetesObject {
  const { name, namespace, labels, replicas } = pods;
  // An operator makes pods of its own, one by one.
  const kind = pods.controller === "operator" ? "StatefulSet" : pods.controller;
  const template = { metadata: { labels }, spec: podSpec(pods) };
  const selector = { matchLabels: labels };
  const ofKind: Json =
    kind === "StatefulSet"
      ? {
          replicas,
          updateStrategy: pods.controller === "operator" ? {} : pods.update,
          serviceName: name,
          podManagementPolicy: "Parallel",
          volumeClaimTemplates: pods.claims.map(claimTemplate),
        }
      : kind === "Deployment"
        ? { replicas, strategy: pods.update }
        : { updateStrategy: pods.update };
  return {
    apiVersion: "apps/v1",
    kind,
    metadata: { name, namespace },
    spec: { selector, template, ...ofKind },
  };
}

/** An object whose pods have what webhooks would add to them, as none runs here. */
export function withInjected(object: KubernetesObject): KubernetesObject {
  const template = mapAt(object, "spec", "template");
  const added = injectedInto(textsAt(template, "metadata", "annotations")).map((one) => container(one, "restricted"));
  if (added.length === 0) return object;
  const spec = { ...mapAt(template, "spec"), containers: [...listAt(template, "spec", "containers"), ...added] };
  return { ...object, spec: { ...mapAt(object, "spec"), template: { ...template, spec } } };
}

const claimTemplate = ({ name, size, storageClass }: PodFacts["claims"][number]): Json => ({
  metadata: { name },
  spec: {
    accessModes: ["ReadWriteOnce"],
    resources: { requests: { storage: size } },
    ...(storageClass === undefined ? {} : { storageClassName: storageClass }),
  },
});

function podSpec(pods: PodFacts): Json {
  const { affinity, nodeSelector, tolerations, containers, hostAccess, level, references } = pods;
  const claimed = references.filter(({ kind }) => kind === "PersistentVolumeClaim");
  return {
    affinity,
    nodeSelector,
    tolerations,
    // Longhorn's class comes with its chart, which is not installed here.
    priorityClassName: pods.priorityClass?.startsWith("isthmus-") === true ? pods.priorityClass : undefined,
    hostNetwork: hostAccess.includes("hostNetwork"),
    securityContext: level === "restricted" ? { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } } : {},
    initContainers: containers.filter(({ init }) => init).map((one) => container(one, level)),
    containers: containers.filter(({ init }) => !init).map((one) => container(one, level)),
    volumes: claimed.map(({ name }) => ({ name, persistentVolumeClaim: { claimName: name } })),
  };
}

const confined = { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } };

function container({ name, requests, limits, ports }: ContainerFacts, level: PodFacts["level"]): Json {
  return {
    name,
    image: "nobody-pulls-it",
    resources: { requests, limits },
    securityContext: level === "restricted" ? confined : {},
    ports: ports
      .filter(({ hostPort }) => hostPort !== undefined)
      .map(({ port, hostPort }) => ({ containerPort: port, hostPort })),
  };
}
