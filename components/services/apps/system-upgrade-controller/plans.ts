import { readFileSync } from "node:fs";
import type { ObjectPlan } from "@isthmus/core";
import type { Context } from "./schema.ts";

// Fields: pkg/apis/upgrade.cattle.io/v1/types.go of rancher/system-upgrade-controller, v0.20.1. The image: https://github.com/k3s-io/k3s-upgrade

export const group = "upgrade.cattle.io";
/** The scripts of k3s ask for it by this name: parts/quorum.sh. */
const serversPlan = "k3s-servers";

const prepare = readFileSync(new URL("./scripts/prepare.sh", import.meta.url), "utf8");

/**
 * The controller has no chart, and writes its own CRD when it starts. This one stands in until then, so that Plans never come before their
 * kind, and the controller needs no right to create CRDs.
 */
export const planKind = ({ from }: Context): ObjectPlan => ({
  id: "plan-kind",
  from,
  manifest: {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: `plans.${group}` },
    spec: {
      group,
      scope: "Namespaced",
      names: { kind: "Plan", listKind: "PlanList", plural: "plans", singular: "plan" },
      versions: [
        {
          name: "v1",
          served: true,
          storage: true,
          subresources: { status: {} },
          schema: { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } },
        },
      ],
    },
  },
});

export const jobAccount = ({ instance }: Pick<Context, "instance">): string => `${instance}-jobs`;

/** Servers one by one, then agents one by one. */
export const plans = (context: Context): ObjectPlan[] => [
  { ...plan(context, serversPlan, ""), after: ["object/controller"] },
  { ...plan(context, "k3s-agents", serversPlan), after: [`object/${serversPlan}`] },
];

function plan(context: Context, name: string, afterPlan: string): ObjectPlan {
  const { namespace, args, site, from } = context;
  const { version, drainSeconds = "" } = site.kubernetes;
  const image = `docker.io/rancher/k3s-upgrade:${version.replace("+", "-")}`;
  const role = { key: "node-role.kubernetes.io/control-plane", operator: afterPlan === "" ? "Exists" : "DoesNotExist" };
  const envs = [
    { name: "AFTER_PLAN", value: afterPlan },
    { name: "DRAIN_SECONDS", value: String(drainSeconds) },
  ];
  const spec = {
    version,
    concurrency: 1,
    nodeSelector: { matchExpressions: [role] },
    tolerations: [{ operator: "Exists" }],
    serviceAccountName: jobAccount(context),
    priorityClassName: "system-node-critical",
    // Its own `drain` would also empty nodes that need no upgrade. With `cordon`, it still lets pods back afterwards.
    cordon: true,
    // No deadline: an agent waits for the servers, which may wait for the next window.
    jobActiveDeadlineSecs: 0,
    postCompleteDelay: "1m",
    prepare: { image, command: ["sh", "-c", prepare], envs },
    upgrade: { image },
    ...(args.window && {
      window: { days: args.window.days, startTime: args.window.from, endTime: args.window.until, timeZone: "UTC" },
    }),
  };
  return { id: name, from, manifest: { apiVersion: `${group}/v1`, kind: "Plan", metadata: { name, namespace }, spec } };
}
