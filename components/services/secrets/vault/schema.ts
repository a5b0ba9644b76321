import { z } from "zod";
import { entryShape, movedToReach, restoreTestShape, shapes, withMovedKeys } from "@isthmus/core";

const fields = z.strictObject({
  product: z
    .enum(["vault", "openbao"])
    .default("vault")
    .describe(
      "Whose servers they are: vault by HashiCorp, or openbao, its free fork by the Linux Foundation. One does not read the other's data: changed later, it is another one that begins empty. Have both beside one another then, until everything is moved. Default: vault.",
    ),
  voters: z
    .union([z.int().min(1).max(7), z.record(shapes.name, z.int().min(1).max(7))])
    .default(3)
    .describe(
      "Vault servers at this site, an odd number, each on a node of its own. Default: 3. A cluster stretched over sites ({site-a: 3, site-b: 2}) is refused, with the reason.",
    ),
  size: shapes.bytes
    .default("5Gi")
    .describe("Size of each server's data volume. Default: 5Gi. It can grow, not shrink."),
  auditSize: shapes.bytes
    .default("5Gi")
    .describe(
      "Size of each server's volume for the audit log. Default: 5Gi. The log is rotated when it fills a tenth of it; eight old ones are kept.",
    ),
  memory: shapes.bytes
    .default("256Mi")
    .describe("Memory that each server requests; its limit is 512 MiB more. Default: 256Mi."),
  unseal: z
    .enum(["cluster", "person"])
    .default("cluster")
    .describe(
      "Who opens the servers after each stop. cluster: the program initialises them, and they open by themselves with a key that is a Secret of the cluster: whoever reads Secrets there, or is root on a k3s server, can open them, too. person: you initialise them, keep the keys, and type them in after each power cut. Default: cluster.",
    ),
  snapshots: z
    .strictObject({
      every: z
        .enum(["1h", "2h", "3h", "4h", "6h", "8h", "12h", "1d"])
        .default("6h")
        .describe("How often a snapshot is taken: what is written after it may be lost with the site. Default: 6h."),
      keep: z.int().min(1).max(3650).default(30).describe("Days for which snapshots are kept. Default: 30."),
      test: restoreTestShape
        .optional()
        .describe(
          "Restores the newest snapshot into a temporary server on a schedule, and opens it. That job gets the unseal key. Default: no test.",
        ),
    })
    .prefault({})
    .describe(
      "Snapshots that Vault takes of itself, in the site's backup store. Without a backup store, or with unseal: person, there are none.",
    ),
  login: z
    .strictObject({
      admins: z.array(shapes.loginGroup).min(1).describe("Groups whose people administer it, for an hour at a time."),
    })
    .optional()
    .describe(
      "People log in with their account of the site, such as by Authentik: { admins: [admins] }. Nobody else gets in that way. Default: only people with kubectl log in.",
    ),
  pki: z
    .strictObject({
      domains: z
        .array(shapes.hostName)
        .min(1)
        .describe("Domains for whose names it issues certificates, such as devices.home.arpa."),
    })
    .optional()
    .describe(
      "A certificate authority inside of Vault, for devices outside of the cluster such as a NAS: { domains: [devices.home.arpa] }. Its key never leaves Vault, and stays when this is removed. Default: none.",
    ),
  reach: entryShape.describe(
    "Where API and UI are reached: { network: overlay, port: 30020 } for other sites, too, or { pool: private, address: 10.0.20.211 } (port 8200).",
  ),
  hostName: shapes.hostName.describe("The name of API and UI, such as vault.site-a.home.arpa."),
});

const setUpByProgram = fields.superRefine((args, context) => {
  for (const key of ["login", "pki"] as const)
    if (args.unseal === "person" && args[key] !== undefined)
      context.addIssue({
        code: "custom",
        path: [key],
        message: "nothing (remove it): with unseal: person, you set that up by hand",
      });
  if (args.unseal === "person" && args.snapshots.test !== undefined)
    context.addIssue({
      code: "custom",
      path: ["snapshots", "test"],
      message: "nothing (remove it): with unseal: person, no snapshots are taken",
    });
});

export const vaultSchema = withMovedKeys(setUpByProgram, movedToReach);

export type VaultArgs = z.infer<typeof vaultSchema>;
