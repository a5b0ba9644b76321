import { below, toSeconds, unique, type ObjectPlan } from "@isthmus/core";
import { images } from "../pins.ts";
import { accountOf, experimentAccount } from "./accounts.ts";
import { nodeBeside } from "./checks.ts";
import { targetsOf, type Context, type Experiment } from "./schema.ts";

// Names of faults and settings: bin/experiment/experiment.go and pkg/generic/*/environment of litmuschaos/litmus-go, 3.29.0.

const apiVersion = "litmuschaos.io/v1alpha1";

const faults = {
  pod: "pod-delete",
  node: "node-drain",
  link: "pod-network-latency",
  site: "pod-network-loss",
} as const;

const resources = { requests: { memory: "64Mi", cpu: "20m" }, limits: { memory: "256Mi" } };

function settingsOf({ site }: Context, one: Experiment): Readonly<Record<string, string | number>> {
  // It deletes again after each interval until the time is up: so once. By force, a StatefulSet could run a member twice.
  if (one.fault === "pod") return { TOTAL_CHAOS_DURATION: 15, CHAOS_INTERVAL: 15, FORCE: "false" };
  const lasts = { TOTAL_CHAOS_DURATION: toSeconds(one.lasts) };
  if (one.fault === "node") return { ...lasts, TARGET_NODE: one.node };
  const addresses = site.peers.filter(({ name }) => name === one.site).flatMap(({ nodes }) => nodes);
  return {
    ...lasts,
    ...(one.fault === "link" ? { NETWORK_LATENCY: one.delayMs } : { NETWORK_PACKET_LOSS_PERCENTAGE: 100 }),
    DESTINATION_IPS: addresses.map(({ address }) => address).join(","),
    PODS_AFFECTED_PERC: 100,
    CONTAINER_RUNTIME: "containerd",
    SOCKET_PATH: "/run/k3s/containerd/containerd.sock",
    LIB_IMAGE: images.litmusExperiments,
    LIB_IMAGE_PULL_POLICY: "IfNotPresent",
  };
}

/** Says which program a fault is. */
const faultObject = ({ instance, namespace, from }: Context, name: string): ObjectPlan => ({
  id: `fault-${name}`,
  from,
  after: [`release/${instance}`],
  manifest: {
    apiVersion,
    kind: "ChaosExperiment",
    metadata: { name, namespace },
    spec: {
      definition: {
        scope: name === faults.node ? "Cluster" : "Namespaced",
        image: images.litmusExperiments,
        imagePullPolicy: "IfNotPresent",
        command: ["/bin/bash"],
        args: ["-c", `./experiments -name ${name}`],
        labels: { name, "app.kubernetes.io/part-of": "litmus", "app.kubernetes.io/component": "experiment-job" },
      },
    },
  },
});

function engine(context: Context, name: string, one: Experiment): ObjectPlan {
  const fault = faults[one.fault];
  const account = accountOf(context, name);
  const env = Object.entries(settingsOf(context, one)).map(([key, value]) => ({ name: key, value: String(value) }));
  const where = one.fault === "node" && {
    nodeSelector: { "kubernetes.io/hostname": nodeBeside(context, one.node) },
    tolerations: [{ operator: "Exists" }],
  };
  const spec = {
    // A person sets `active`, and Litmus sets it back when the experiment is over.
    engineState: "stop",
    chaosServiceAccount: account,
    jobCleanUpPolicy: "retain",
    // Time to undo the fault when it is stopped early.
    terminationGracePeriodSeconds: 60,
    ...(one.fault !== "node" && { selectors: { workloads: targetsOf(one) } }),
    components: { runner: { resources, ...where } },
    experiments: [{ name: fault, spec: { components: { env, resources, ...where } } }],
  };
  return {
    id: `experiment-${name}`,
    from: below(context.from, "experiments", name),
    after: [`object/fault-${fault}`, `object/account-${account}`],
    manifest: { apiVersion, kind: "ChaosEngine", metadata: { name, namespace: context.namespace }, spec },
  };
}

export function experimentObjects(context: Context): ObjectPlan[] {
  const all = Object.entries(context.args.experiments);
  return [
    ...unique(all.map(([, { fault }]) => faults[fault])).map((name) => faultObject(context, name)),
    ...all.flatMap(([name, one]) => [...experimentAccount(context, name, one), engine(context, name, one)]),
  ];
}
