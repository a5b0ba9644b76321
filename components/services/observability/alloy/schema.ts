import { z } from "zod";

export const schema = z.strictObject({
  traces: z
    .boolean()
    .optional()
    .describe(
      "Receive the traces of applications on each node, add their pod, namespace and node, and pass them to the store of traces. Default: false.",
    ),
});

export type Args = z.output<typeof schema>;
