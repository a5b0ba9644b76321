import { z } from "zod";
import { nameInUrn, UserError } from "@isthmus/core";
import type { PolicyResource } from "./resource.ts";

const resource = z.object({
  urn: z.string(),
  type: z.string(),
  parent: z.string().optional(),
  inputs: z.record(z.string(), z.unknown()).nullish(),
  delete: z.boolean().optional(),
  protect: z.boolean().default(false),
  ignoreChanges: z.array(z.string()).default([]),
});
type Written = z.output<typeof resource>;

const state = z
  .object({ deployment: z.object({ resources: z.array(resource).default([]) }) })
  .transform(({ deployment }) => deployment.resources);
const preview = z
  .object({ steps: z.array(z.object({ newState: resource.optional() })) })
  .transform(({ steps }) => steps.flatMap(({ newState }) => newState ?? []));
const step = z.object({ metadata: z.object({ new: resource.nullish() }) });
const events = z
  .array(z.object({ resourcePreEvent: step.optional(), summaryEvent: z.unknown().optional() }))
  // Without its summary a run has not ended, and may have more resources.
  .refine((all) => all.some(({ summaryEvent }) => summaryEvent !== undefined))
  .transform((all) => all.flatMap(({ resourcePreEvent }) => resourcePreEvent?.metadata.new ?? []));

/**
 * The resources of a stack as the engine writes them: those that there are, from `pulumi stack export`, or those that there will be,
 * from `pulumi preview --json --show-sames` or from the list of a run's events, as the Automation API hands them to `onEvent`. Events
 * do not say what `ignoreChanges` a resource has, so their resources have no options. Throws a `UserError` for anything else.
 */
export function fromEngine(written: unknown): PolicyResource[] {
  const withOptions = z.union([state, preview]).safeParse(written).data;
  const resources: readonly Written[] | undefined = withOptions ?? events.safeParse(written).data;
  if (resources === undefined) {
    throw new UserError(
      "this is neither the state of a stack (`pulumi stack export`) nor a preview of one (`pulumi preview --json --show-sames`, or all events of a run up to its summary)",
    );
  }
  // A replaced resource has several steps with the same new state.
  const byUrn = new Map(resources.filter((found) => found.delete !== true).map((found) => [found.urn, found]));
  return [...byUrn.values()].map(({ urn, type, parent, inputs, protect, ignoreChanges }) => ({
    urn,
    type,
    name: nameInUrn(urn),
    ...(parent === undefined || parent === "" ? {} : { parent }),
    props: inputs ?? {},
    ...(withOptions && { options: { protect, ignoreChanges } }),
  }));
}
