import { shapes, type ServiceContext } from "@isthmus/core";
import { z } from "zod";

const workloads = z
  .array(
    z
      .string()
      .regex(
        /^[a-z0-9-]+\/(deployment|statefulset)\/[a-z0-9.-]+$/,
        "NAMESPACE/deployment/NAME or NAMESPACE/statefulset/NAME",
      ),
  )
  .min(1)
  .describe("Whose pods it hits, such as [vault/statefulset/vault]. None may use its node's network.");
const lasts = shapes.duration.default("2m").describe("How long it lasts. Default: 2m.");
const site = shapes.name.describe("The other site.");

const experiment = z.discriminatedUnion("fault", [
  z.strictObject({ fault: z.literal("pod").describe("Deletes one of the pods."), workloads }),
  z.strictObject({
    fault: z.literal("node").describe("Drains a node, and lets pods back afterwards."),
    node: shapes.name.describe("The node."),
    lasts,
  }),
  z.strictObject({
    fault: z.literal("link").describe("Delays what the pods send to another site."),
    site,
    workloads,
    delayMs: z.int().min(1).default(300).describe("By how many milliseconds. Default: 300."),
    lasts,
  }),
  z.strictObject({
    fault: z.literal("site").describe("Drops all that the pods send to another site: to them it is gone."),
    site,
    workloads,
    lasts,
  }),
]);

export const schema = z.strictObject({
  experiments: z
    .record(shapes.name, experiment)
    .refine((all) => Object.keys(all).length > 0, "at least one experiment")
    .refine((all) => Object.keys(all).every(({ length }) => length <= 30), "names of at most 30 characters")
    .describe("Experiments by their names. None runs until a person starts it."),
});

export type Args = z.output<typeof schema>;
export type Context = ServiceContext<Args>;
export type Experiment = z.output<typeof experiment>;

/** As a ChaosEngine selects them. */
export function targetsOf(one: Experiment): { namespace: string; kind: string; names: string }[] {
  return (one.fault === "node" ? [] : one.workloads).map((text) => {
    const [namespace = "", kind = "", names = ""] = text.split("/");
    return { namespace, kind, names };
  });
}

/** Such faults need a privileged helper on the node of each pod. */
export const changesNetwork = ({ fault }: Experiment): boolean => fault === "link" || fault === "site";
