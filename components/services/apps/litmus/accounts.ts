import { accountObjects, allow, unique, type ObjectPlan, type Privileges, type RbacRule } from "@isthmus/core";
import { changesNetwork, targetsOf, type Context, type Experiment } from "./schema.ts";

// From faults/kubernetes/*/fault.yaml of litmuschaos/chaos-charts, without what only probes and OpenShift need.

export const accountOf = ({ instance }: Pick<Context, "instance">, name: string): string => `${instance}-${name}`;

const atHome = (one: Experiment): RbacRule[] => [
  allow(changesNetwork(one) ? "get list create delete deletecollection patch update" : "get list", "pods"),
  allow("get list watch", "pods/log"),
  allow("get list", "configmaps"),
  allow("create get list patch update", "events"),
  allow("create get list delete deletecollection", "jobs", "batch"),
  allow("get list patch update", "chaosengines", "litmuschaos.io"),
  allow("get list", "chaosexperiments", "litmuschaos.io"),
  allow("create get list patch update", "chaosresults", "litmuschaos.io"),
];

const atTargets = ({ fault }: Experiment): RbacRule[] => [
  allow(fault === "pod" ? "get list delete" : "get list", "pods"),
  allow("get list", "replicasets", "apps"),
];

const toDrain = (node: string): RbacRule[] => [
  allow("get list", "nodes pods"),
  { ...allow("patch", "nodes"), resourceNames: [node] },
  allow("create", "pods/eviction"),
  allow("get list", "daemonsets", "apps"),
];

/** Each experiment has an account of its own, with rights only where its targets are. */
export function experimentAccount(context: Context, name: string, one: Experiment): ObjectPlan[] {
  const targets = unique(targetsOf(one).map(({ namespace }) => namespace));
  const home = [...atHome(one), ...(targets.includes(context.namespace) ? atTargets(one) : [])];
  return accountObjects(context, {
    name: accountOf(context, name),
    cluster: one.fault === "node" ? toDrain(one.node) : undefined,
    namespaces: { ...Object.fromEntries(targets.map((where) => [where, atTargets(one)])), [context.namespace]: home },
  });
}

export const privileges = ({ instance, namespace, args }: Context): Privileges => ({
  permissions: [
    {
      subject: instance,
      in: namespace,
      may: ["write workloads", "exec into pods"],
      why: "it starts a runner for each experiment; the chart grants the rest always",
    },
    ...Object.entries(args.experiments).flatMap(([name, { fault }]) => {
      const subject = accountOf({ instance }, name);
      const drains = {
        subject,
        in: "cluster",
        may: ["write nodes"],
        why: "it cordons the one node that it drains",
      } as const;
      return [
        { subject, in: namespace, may: ["write workloads"], why: "its runner starts the experiment as a job" } as const,
        ...(fault === "node" ? [drains] : []),
      ];
    }),
  ],
});
