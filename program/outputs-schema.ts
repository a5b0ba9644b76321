import { z } from "zod";

/** The version of what sites read from each other. It is raised by every change that an older reader cannot handle. */
export const outputsVersion = 1;

/**
 * What another site reads of this one. Nothing in it may derive from another site, or the two would never come to rest.
 * What is secret stands apart, under the same paths, so that the rest can be shown.
 */
export const exportsSchema = z.object({
  version: z.literal(outputsVersion),
  site: z.string(),
  ingressAddresses: z.string().describe("One `name address` a line."),
  overlayAddresses: z.string().describe("One `name address` a line."),
  overlayIdentities: z
    .string()
    .optional()
    .describe("By which ids ZeroTier's controllers know machines, one `name id` a line."),
  overlayNetwork: z.string().optional().describe("The id of the ZeroTier network whose controller is here."),
  secretStore: z.object({ address: z.string(), ca: z.string() }).optional(),
  objectStore: z
    .object({
      endpoint: z.string(),
      ca: z.string(),
      accounts: z.record(z.string(), z.object({ bucket: z.string(), accessKey: z.string() })),
      copies: z.record(z.string(), z.object({ accessKey: z.string() })).optional(),
    })
    .optional(),
  metrics: z.object({ endpoint: z.string(), ca: z.string(), user: z.string() }).optional(),
  registry: z.object({ endpoint: z.string(), ca: z.string() }).optional(),
  history: z.object({ endpoint: z.string(), ca: z.string(), asker: z.object({ ca: z.string() }) }).optional(),
  databases: z.record(z.string(), z.object({ archive: z.string().optional() })).optional(),
});

export type SiteExportsRead = z.output<typeof exportsSchema>;

/** Secret values by dotted path, such as `objectStore.accounts.site-a.secretKey`. */
export const exportSecretsSchema = z.record(z.string(), z.string());

/** Keys of services by instance, or archives of databases by cluster: one a line, the newest first. */
export const keptLinesSchema = z.record(z.string(), z.string());

/** What a site keeps from another: the last good values, so that losing the other changes nothing here. */
export const keptPeersSchema = z.record(z.string(), exportsSchema);
export const keptSecretsSchema = z.record(z.string(), exportSecretsSchema);
