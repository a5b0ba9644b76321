import { shapes, toSeconds } from "@isthmus/core";
import { z } from "zod";
import { hostSchema } from "../schema.ts";

/** A machine at a third place that alerts when a site falls silent: `witness` in Pulumi.yaml. */
export const witnessSchema = z.strictObject({
  managedBy: shapes.name.describe("The site whose `pulumi up` sets it up, with that site's SSH key and secrets."),
  overlay: shapes.address.describe("Its address on the overlay, which you have joined it to. Sites call it there."),
  machine: hostSchema
    .extend({ address: hostSchema.shape.address.describe("Where SSH reaches it. Default: its overlay address.") })
    .describe("A machine with Debian, Raspberry Pi OS or Ubuntu, which is no node."),
  alerts: z
    .strictObject({
      discord: shapes.secretName
        .optional()
        .describe("The secret that holds the URL of a Discord webhook. Default: none."),
      webhook: shapes.secretName
        .optional()
        .describe(
          "The secret that holds a URL which takes Alertmanager's messages, such as https://ntfy.sh/TOPIC?template=alertmanager. Default: none.",
        ),
    })
    .refine(({ discord, webhook }) => (discord ?? webhook) !== undefined, "discord, webhook or both")
    .describe("Where its alerts go."),
  silentFor: shapes.duration
    .refine((time) => toSeconds(time) >= 300, "must be at least 5m, as two minutes can pass between a site's calls")
    .default("5m")
    .describe("How long a site may be silent before the witness alerts. Default: 5m."),
  reboot: z.boolean().default(true).describe("Reboots it when a security update needs that. Default: true."),
  hardenSsh: z.boolean().default(true).describe("Turns off SSH logins by password, for all users. Default: true."),
  generation: z
    .int()
    .min(1)
    .default(1)
    .describe("Raise it to set it up again, such as after changes by hand. Default: 1."),
});

export type WitnessSettings = z.output<typeof witnessSchema>;
