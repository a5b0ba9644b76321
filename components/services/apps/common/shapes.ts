import {
  addressClaim,
  diskFolder,
  isOneImage,
  parseImage,
  routeNames,
  shapes,
  type Bytes,
  type Cpu,
} from "@isthmus/core";
import { z } from "zod";
import { ownSchema } from "../own/schema.ts";

export const pathShape = z.string().regex(/^(\/(?!\.\.?(\/|$))[^\s/]+)+$/, "an absolute path such as /data");
export const portShape = z.int().min(1).max(65_535);

export const routeShape = routeNames.extend({
  exposure: z
    .enum(["private", "public"])
    .default("private")
    .describe("private: the site's own networks reach it. public: the internet does. Default: private."),
});

/** Keys that every app has. */
export const commonKeys = {
  route: routeShape.optional().describe("A name with a certificate, served by the site's ingress. Default: none."),
  address: addressClaim
    .optional()
    .describe("An address of its own from the load balancer, without the ingress and its TLS. Default: none."),
  stopped: z
    .boolean()
    .default(false)
    .describe("Runs no replicas and keeps everything else, so that data can be copied in. Default: false."),
};

export const backupKey = { backup: ownSchema.shape.backup };

export type CommonArgs = z.output<z.ZodObject<typeof commonKeys & typeof backupKey>> & {
  readonly route?: { readonly hasLogin?: boolean } | undefined;
};

const exactly = "a tag with a full version such as 1.4.2, a commit, or a digest: other tags change without notice";

export const imageShape = z
  .string()
  .regex(/^[a-z0-9][-a-z0-9._/:]*(:\w[-\w.]*)?(@sha256:[0-9a-f]{64})?$/, {
    error: "an image such as ghcr.io/example/shop:1.4.2",
    abort: true,
  })
  .refine((image) => isOneImage(parseImage(image)), `an image with ${exactly}`);

export const versionKey = {
  version: z
    .string()
    .regex(/^v?\d+\.\d+\.\d+[-\w.]*$/, "an image's tag with a full version, such as 1.4.2")
    .optional()
    .describe("The tag of its images, such as 1.4.2, to hold or choose a version. Default: the one that Isthmus pins."),
};

export const atVersion = (pinned: string, { version }: { readonly version?: string | undefined }): string =>
  version === undefined ? pinned : `${parseImage(pinned).name}:${version}`;

export const resourceKeys = (memory: Bytes, cpu: Cpu) => ({
  memory: shapes.bytes
    .default(memory)
    .describe(`Memory that each pod requests; its limit is twice as much. Default: ${memory}.`),
  cpu: shapes.cpu.default(cpu).describe(`CPU that each pod requests. Default: "${cpu}".`),
});

export const volumeShape = (size: Bytes) =>
  z.strictObject({
    size: shapes.bytes.default(size).describe(`Its size. Default: ${size}.`),
    folder: diskFolder
      .optional()
      .describe(
        "A folder of the site's local-disk, such as Library; the pod then runs on that node. Default: a volume of the site's storage.",
      ),
  });

export const volumeKey = (size: Bytes, holds: string) =>
  volumeShape(size).prefault({}).describe(`The volume for ${holds}.`);

export const deviceShape = z.strictObject({
  path: z
    .string()
    .regex(/^\/dev(\/[\w][-\w.:+]*)+$/, "a device file such as /dev/serial/by-id/usb-stick-if00")
    .describe("The device file on the node, such as /dev/ttyUSB0. Names in /dev/serial/by-id survive a reboot."),
  nodes: shapes.labels
    .refine((labels) => Object.keys(labels).length > 0, "at least one label, such as { zigbee: true }")
    .describe("Labels of the node that it is plugged into, such as { zigbee: true }."),
  mountPath: pathShape.optional().describe("Its path in the container, such as /dev/ttyUSB0. Default: the same."),
});

export const timeZoneKey = {
  timeZone: z
    .string()
    .regex(/^[A-Z][-+\w]*(\/[-+\w]+)*$/, "a time zone such as Europe/Berlin")
    .default("UTC")
    .describe("Its time zone, such as Europe/Berlin. Default: UTC."),
};

export const adminKey = (note: string) => ({
  admin: z
    .strictObject({
      email: z.email("an e-mail address such as me@example.com").describe("The login, such as me@example.com."),
      password: shapes.secretName.describe(`The secret of this stack with the first password. ${note}`),
    })
    .describe("The account that is created at the first start, so that no visitor can claim it."),
});

/** Keys of every ready-made app that stores something. */
export const storingAppKeys = { ...commonKeys, ...backupKey, ...versionKey };

/** For apps whose first visitor becomes their admin. Certificate logs tell strangers of a public name at once. */
export const routeAfterSetUp = routeShape
  .extend({
    adminExists: z
      .boolean()
      .default(false)
      .describe("Confirms that its admin has been created, which a public route requires. Default: false."),
  })
  .refine(({ exposure, adminExists }) => exposure === "private" || adminExists, {
    path: ["exposure"],
    error: "private until you have created its admin and set adminExists to true: its first visitor becomes the admin",
  })
  .optional()
  .describe(commonKeys.route.description ?? "");
