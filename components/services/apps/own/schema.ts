import { chartShape, capabilities, shapes, type ClaimableName, type ServiceContext } from "@isthmus/core";
import { z } from "zod";
import { resticShape } from "../backup/index.ts";
import { privilegesShape } from "./privileges.ts";

const folder = z
  .string()
  .regex(/^(?!\/)(?!.*(^|\/)\.\.(\/|$))[^\s]+$/, "a path from the folder of the stack files, such as apps/paperless");

// https://kubernetes.io/docs/concepts/configuration/secret/#restriction-names-data
const secretKey = z.string().regex(/^[-._A-Za-z0-9]{1,253}$/, "a key of letters, digits, - _ . such as DB_PASSWORD");

interface Described {
  readonly summary: string;
  readonly claim?: { readonly description?: string | undefined } | undefined;
}

/** What is claimed, with what the claim itself says of its words. */
const said = ({ summary, claim: asked }: Described): string =>
  [`Claims ${summary}.`, asked?.description ?? ""].join(" ").trim();

/** A claim is written under its own name, as the capability with what is asked of it: `database: { postgres: { database: paperless } }`. */
export const claimShape = (only?: readonly string[]) =>
  z
    .strictObject(
      Object.fromEntries(
        capabilities.flatMap((capability) =>
          capability.claim === undefined || only?.includes(capability.name) === false
            ? []
            : [[capability.name, capability.claim.optional().describe(said(capability))]],
        ),
      ),
    )
    .refine(
      (asked) => Object.keys(asked).length === 1,
      "one capability under each name, such as { postgres: { database: paperless } }",
    );

const backup = z.union([
  z.strictObject({
    by: z.string().min(1).describe("What makes the backups, such as borg, for reports. Excludes none."),
    to: z.string().min(1).describe("Where they are, such as the NAS, for reports."),
    every: shapes.duration.describe("The longest time between two, such as 1d."),
    restoredEvery: shapes.duration
      .optional()
      .describe(
        "How often something restores one by itself, to see that it can be, for reports. Default: nothing does.",
      ),
  }),
  z.strictObject({
    none: z.string().min(1).describe("Why nothing backs up its volumes, for reports, such as `only a cache`."),
  }),
  z.strictObject({
    restic: resticShape,
    except: z
      .record(shapes.name, z.string().min(1))
      .default({})
      .describe("Volumes and claimed databases that restic leaves out, each with the reason. Default: none."),
  }),
]);

export const ownSchema = z.strictObject({
  manifests: folder
    .optional()
    .describe("A file with Kubernetes objects, or a folder whose YAML files hold them. Excludes kustomize and chart."),
  kustomize: folder
    .optional()
    .describe(
      "A folder that Kustomize builds; kubectl or kustomize has to be installed. Excludes manifests and chart.",
    ),
  chart: chartShape
    .optional()
    .describe("A Helm chart; its values stand under values. Excludes manifests and kustomize."),
  claims: z
    .record(shapes.name, claimShape())
    .default({})
    .describe(
      "What others make for it, by a name of your own: { database: { postgres: { database: paperless } } }. What is granted stands in the Secret INSTANCE-NAME, such as paperless-database. Default: nothing.",
    ),
  secrets: z
    .record(shapes.name, z.record(secretKey, shapes.secretName))
    .default({})
    .describe(
      "Secrets that it needs, by their names in the cluster: each key with the secret of this stack that it holds. Default: none.",
    ),
  enough: z
    .enum(["any", "majority", "all"])
    .default("any")
    .describe("How many members of each of its workloads it takes to work. Default: any one."),
  backup: backup
    .optional()
    .describe(
      "What backs up its volumes beside the site's own backups, or why nothing does. Default: they are backed up as the site backs up volumes.",
    ),
  podSecurity: z
    .enum(["restricted", "baseline", "privileged"])
    .default("restricted")
    .describe("The Pod Security Standard that its pods keep to. Default: restricted."),
  privileges: privilegesShape,
});

export type OwnArgs = z.output<typeof ownSchema>;
export type OwnContext = ServiceContext<OwnArgs>;

/** A claim as it is written, by its name. */
export interface WrittenClaim {
  readonly name: string;
  readonly capability: ClaimableName;
  readonly ask: unknown;
}

export const writtenClaims = ({ claims }: OwnArgs): readonly WrittenClaim[] =>
  Object.entries(claims).flatMap(([name, asked]) =>
    Object.entries(asked).flatMap(([capability, ask]) =>
      ask === undefined ? [] : [{ name, capability: capability as ClaimableName, ask }],
    ),
  );
