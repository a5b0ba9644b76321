import { shapes, type ServiceContext } from "@isthmus/core";
import { z } from "zod";

export const schema = z.strictObject({
  retention: shapes.days.default("7d").describe("How long traces are kept, in days. Default: 7d."),
  size: shapes.bytes.default("10Gi").describe("Size of the volume that holds them. Default: 10Gi."),
  memory: shapes.bytes
    .default("512Mi")
    .describe("Memory that Tempo requests; its limit is twice as much. Default: 512Mi."),
});

export type Args = z.output<typeof schema>;
export type Context = ServiceContext<Args>;

export const ports = { query: 3200, otlp: 4318 } as const;
