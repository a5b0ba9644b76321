import { hasUserInfo, isthmus } from "@isthmus/core";
import { witnessSchema } from "@isthmus/hosts";
import { overlaySchema } from "@isthmus/overlay";
import { z } from "zod";
import { hostName, name } from "./shapes.ts";

/** Where a name leads that services of several sites have. */
const sharedName = z
  .union([
    z.strictObject({ follows: name.describe("The active site: to move the name, change this word.") }),
    z.strictObject({
      lists: z
        .array(name)
        .min(2, "at least two sites")
        .describe("All of these sites, for clients that try one after the other."),
    }),
  ])
  .describe("{ follows: site-a }: to the site that is active. { lists: [site-a, site-b] }: to each of them.");

/** Where the stacks' state is kept, so that losing one place loses no state. */
const state = z.strictObject({
  backend: z
    .string()
    .regex(
      /^(s3|gs|azblob|file|https?):\/\/\S+$/,
      "a Pulumi backend URL such as s3://bucket?region=eu-central-003&endpoint=…",
    )
    .refine((url) => !hasUserInfo(url), "must have no user and password before the host: give them in the environment")
    .describe("The Pulumi backend of all stacks (`pulumi login URL`)."),
  standsAt: z
    .string()
    .min(1)
    .describe("Where the backend's data is: the name of a site, or of a place or provider outside the fleet."),
  copyAt: z
    .string()
    .min(1)
    .optional()
    .describe(`A second place that \`${isthmus} state backup\` writes to: required when the backend stands at a site.`),
  versioned: z
    .literal(true, "`true`: switch on versioning for the bucket, so that a damaged state can be taken back")
    .describe("The backend keeps former versions of every object."),
  passphraseAt: z
    .array(z.string().min(1))
    .min(2, 'at least two places, not both at one site, such as ["password manager", "paper in the safe"]')
    .describe(
      "Where PULUMI_CONFIG_PASSPHRASE is kept; write a service of the fleet as SITE/NAME. Without it the state cannot be read.",
    ),
});

/** Facts that all sites share: `isthmus:fleet` in Pulumi.yaml. */
export const fleetSchema = z.strictObject({
  domain: hostName.describe("The private DNS zone of the fleet; each site's zone is `<site>.<domain>`."),
  sites: z.array(name).min(1).describe("The sites, each with a file Pulumi.<site>.yaml."),
  overlay: overlaySchema.optional().describe("The network between the sites. Leave it out if there is only one site."),
  witness: witnessSchema
    .optional()
    .describe(
      "A machine at a third place that alerts when a site falls silent (docs/guide/witness.md). Default: none.",
    ),
  names: z
    .record(hostName, sharedName)
    .optional()
    .describe(
      "Names that services of several sites have, such as photos.home.arpa, and where each leads. Without an entry here a name belongs to one service of one site. Default: none.",
    ),
  chartMirror: z
    .string()
    .regex(/^(oci:\/\/\S+|\/\S+|\.\/\S+)$/, "oci://registry/path, or a folder that holds the packed charts")
    .optional()
    .describe("Where charts come from instead of their own repositories, for sites without internet."),
  state: state.describe("Backend and passphrase of the stacks."),
});

export type Fleet = z.output<typeof fleetSchema>;
