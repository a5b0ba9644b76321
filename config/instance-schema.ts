import { capabilityNames, labelsShape, priorities, taintShape, type CapabilityName } from "@isthmus/core";
import { z } from "zod";
import { name } from "./shapes.ts";

const placement = z.strictObject({
  required: labelsShape
    .default({})
    .describe(
      "Labels that a node must have to run its pods; those that run on every node heed only the tolerations. Default: none.",
    ),
  preferred: labelsShape.default({}).describe("Labels that a node should have. Default: none."),
  tolerations: z
    .array(taintShape)
    .default([])
    .describe("Taints of nodes that may run its pods all the same. Default: none."),
});

/** What every instance of a service may say, beside the arguments of its service. */
export const instanceSchema = z.strictObject({
  service: z.string().optional().describe("Which service it is. Default: the one that the instance is called like."),
  use: z
    .partialRecord(z.enum(capabilityNames), name)
    .default({})
    .describe(
      "Which instance provides a capability to it, where several do: { postgres: truenas-pg }. Default: the one that does; what k3s brings gives way to what stands here.",
    ),
  namespace: name
    .optional()
    .describe(
      "Its namespace. Default: the instance's name. Another one is another place: nothing moves there by itself.",
    ),
  after: z
    .array(name)
    .default([])
    .describe(
      "Instances that are installed before it, beside those that it uses: one that brings the kinds of its objects, such as [argo-cd]. Default: none.",
    ),
  admit: z
    .union([z.literal("anybody"), z.array(name)], "anybody, or a list of namespaces")
    .optional()
    .describe(
      "Who may connect to its pods, beside services that use it: namespaces of what you apply yourself, such as [photos], or anybody. Default: nobody; of an application of your own that brings a chart, routes or objects of operators, anybody.",
    ),
  placement: placement.prefault({}).describe("On which nodes its pods run, beside what the service itself asks for."),
  priority: z
    .enum(priorities)
    .optional()
    .describe(
      "Which pods a node that runs short evicts last, and which get free room first. Another one restarts its pods. Default: that of its service; normal for applications.",
    ),
  values: z
    .record(name, z.record(z.string(), z.unknown()))
    .default({})
    .describe(
      "Further values for its charts, by the chart's name: { traefik: { logs: { general: { level: DEBUG } } } }. What Isthmus sets itself cannot be set here. Default: none.",
    ),
});

/** An instance of a service, without the arguments of the service. */
export interface InstanceSettings extends Omit<z.output<typeof instanceSchema>, "use"> {
  readonly use: Readonly<Partial<Record<CapabilityName, string>>>;
}

/** What holds where an instance says nothing. */
export const usualSettings = instanceSchema.parse({});
