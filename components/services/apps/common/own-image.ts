import { allArchitectures, secret, shapes } from "@isthmus/core";
import { z } from "zod";
import { claimShape } from "../own/schema.ts";
import type { Process, Variable } from "./app.ts";
import { backupKey, commonKeys, imageShape, routeShape } from "./shapes.ts";

const variable = z.union([
  z.string(),
  z.number(),
  z.boolean(),
  z.strictObject({ secret: shapes.secretName.describe("A secret of this stack, such as shopToken.") }),
  z.strictObject({
    claim: shapes.name.describe("The name of a claim, such as database."),
    key: z
      .string()
      .regex(/^[-.\w]+$/, "an entry's name such as uri")
      .describe("An entry of what is granted, such as uri, host or password."),
  }),
]);

/** Routes, addresses and volumes have keys of their own. */
const claimable = ["postgres", "mysql", "cache", "objectStore", "identity", "mail", "registry", "traces", "mesh"];

/** Keys of the apps whose image a person chooses. */
export const ownImageKeys = {
  image: imageShape.describe("The image with an exact tag or a digest, such as ghcr.io/example/shop:1.4.2."),
  architectures: z
    .array(z.enum(allArchitectures))
    .min(1)
    .default([...allArchitectures])
    .describe("CPU architectures that the image is built for. Default: both."),
  user: z
    .union([z.int().min(1), z.literal("root")])
    .default(1000)
    .describe("Its user and group id, or root for an image that has to start as root. Default: 1000."),
  environment: z
    .record(z.string().regex(/^[A-Za-z_][-.\w]*$/, "a variable's name such as LOG_LEVEL"), variable)
    .default({})
    .describe("Variables: a value, { secret: NAME } or { claim: NAME, key: ENTRY }. Default: none."),
  claims: z
    .record(shapes.name, claimShape(claimable))
    .default({})
    .describe(
      "What other services create for it, by a name of your own: { database: { postgres: { database: wiki } } }. Each entry is a file in /bindings/NAME. Default: nothing.",
    ),
  autoscaling: z
    .strictObject({
      max: z.int().min(2).max(100).describe("The most replicas, such as 6; replicas is the fewest."),
      cpu: z.int().min(1).default(80).describe("The load to aim for, in per cent of the CPU request. Default: 80."),
    })
    .optional()
    .describe("Adds replicas under load, while nodes have room. Default: their number is fixed."),
  ...commonKeys,
  route: routeShape
    .extend({
      hasLogin: z
        .boolean()
        .default(false)
        .describe("Whether the app authenticates its users. If not, the ingress has to. Default: false."),
    })
    .optional()
    .describe(commonKeys.route.description ?? ""),
  ...backupKey,
};

type Args = z.output<z.ZodObject<typeof ownImageKeys>>;

function toVariable(value: Args["environment"][string]): Variable {
  if (typeof value !== "object") return String(value);
  return "secret" in value ? secret(value.secret) : value;
}

/** What these keys say of a process. */
export const ofOwnImage = ({ image, architectures, user, environment }: Args) =>
  ({
    image,
    architectures,
    user,
    usesClaims: true,
    environment: Object.fromEntries(Object.entries(environment).map(([name, value]) => [name, toVariable(value)])),
  }) satisfies Partial<Process>;

/** An app without a login relies on the ingress for one, so its HTTP port must have no other way in. */
export const bypassesLogin = {
  path: ["route"],
  error: "the only way to the HTTP port of an app without a login: an address or hostNetwork would bypass the ingress",
};
