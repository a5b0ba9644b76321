import { restoreTestShape, shapes, type ServiceContext } from "@isthmus/core";
import { z } from "zod";

const backup = z.union([
  z.strictObject({
    at: shapes.timeOfDay.default("02:00").describe("When every database is dumped each day, in UTC. Default: 02:00."),
    keep: shapes.days.default("30d").describe("For how long each dump is kept, in days. Default: 30d."),
    startEmptyUntil: z.iso
      .date('a day in quotes, such as "2026-11-30"')
      .optional()
      .describe(
        "Lets the server start on an empty volume until the end of this day, in UTC, although the store does not answer or has no dumps. Default: it waits, unless the store has none and the server was first deployed in the last 6 hours.",
      ),
    test: restoreTestShape
      .optional()
      .describe(
        "Restores the newest dump of each claimed database into scratch space on a schedule, and compares every row. It takes up to three times `size` of a node's system disk. Default: no test.",
      ),
  }),
  z.strictObject({
    none: z.string().min(1).describe("Why nothing backs the databases up, for reports. Excludes at and keep."),
  }),
]);

export const schema = z.strictObject({
  size: shapes.bytes
    .default("10Gi")
    .describe(
      "Size of its volume. Default: 10Gi. Leave room for dumps that a restore puts aside. A later change does not reach the volume that is there.",
    ),
  memory: shapes.bytes
    .refine((memory) => !/^(\d{1,2}|1\d\d|2[0-4]\d|25[0-5])Mi$/.test(memory), "at least 256Mi")
    .default("512Mi")
    .describe(
      "Memory of the server, as request and limit. Default: 512Mi. Half of it holds data and indexes; the rest decides how many clients may be connected (53 with 512Mi).",
    ),
  cpu: shapes.cpu.default("100m").describe('CPU that the server requests, such as "250m". Default: "100m".'),
  backup: backup
    .prefault({})
    .describe("Dumps to the site's backup store, or {none: reason}. Default: each day, kept 30d."),
});

export type Args = z.infer<typeof schema>;
/** The restore test that it asks for. */
export const testOf = ({ backup }: Args) => ("none" in backup ? undefined : backup.test);

export type Context = ServiceContext<Args>;
