import { shapes, type ServiceContext } from "@isthmus/core";
import { z } from "zod";

const days = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"] as const;

export const schema = z.strictObject({
  window: z
    .strictObject({
      days: z
        .array(z.enum(days))
        .min(1)
        .default([...days])
        .describe("On which days, such as [sunday]. Default: all."),
      from: shapes.timeOfDay.describe('When it opens, in UTC, such as "02:00".'),
      until: shapes.timeOfDay.describe("When it closes, in UTC. A node that is being upgraded then is finished."),
    })
    .optional()
    .describe("When the upgrade of a node may begin. Default: at any time."),
});

export type Args = z.output<typeof schema>;
export type Context = ServiceContext<Args>;
