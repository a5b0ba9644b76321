import { z } from "zod";
import { shapes, urlShape } from "./shapes.ts";

/** A chart that a person names, exactly. */
export const chartShape = z.strictObject({
  name: shapes.name.describe("The chart's name."),
  version: z
    .string()
    .regex(/^v?\d+\.\d+\.\d+([-+][0-9A-Za-z.+-]+)?$/, "an exact version such as 1.2.3")
    .describe("Its exact version."),
  repository: urlShape({ protocol: /^(https|oci)$/, error: "an https or oci URL" }).describe(
    "Its repository (https://…), or the whole reference of the chart (oci://…).",
  ),
});
