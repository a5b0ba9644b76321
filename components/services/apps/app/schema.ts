import { shapes } from "@isthmus/core";
import { z } from "zod";
import { bypassesLogin, ownImageKeys } from "../common/own-image.ts";
import { deviceShape, pathShape, portShape, resourceKeys, volumeShape } from "../common/shapes.ts";
import { reasonShape } from "../own/privileges.ts";

const volume = volumeShape("1Gi")
  .extend({
    path: pathShape.describe("Where it is mounted, such as /data."),
    shared: z.boolean().default(false).describe("All replicas mount it, from the site's shares. Default: false."),
    perReplica: z.boolean().default(false).describe("Each replica has its own, in a StatefulSet. Default: false."),
  })
  .refine(
    ({ folder, shared, perReplica }) => [folder, shared, perReplica].filter(Boolean).length < 2,
    "a volume with at most one of folder, shared and perReplica",
  );

const port = z.strictObject({
  port: portShape.describe("Its number, such as 1883."),
  protocol: z.enum(["TCP", "UDP"]).default("TCP").describe("Its protocol. Default: TCP."),
});

const portName = z
  .string()
  .regex(/^(?!http$)(?=.{1,15}$)[a-z](-?[a-z0-9])*$/, "a name other than http of at most 15 characters, such as mqtt");

const words = z.array(z.string()).min(1);

const keys = z.strictObject({
  ...ownImageKeys,
  port: portShape.optional().describe("Its HTTP port, such as 8080; the route leads there. Default: none."),
  ports: z.record(portName, port).default({}).describe("Its other ports, by name. Default: none."),
  health: z
    .union([z.string().regex(/^\/\S*$/, "a path such as /healthz"), words])
    .optional()
    .describe("A path at its HTTP port, such as /healthz, or a command. Default: its first TCP port is open."),
  command: words.optional().describe("Replaces the image's ENTRYPOINT, such as [node]. Default: the image's."),
  args: words.optional().describe("Replaces the image's CMD, such as [server.js]. Default: the image's."),
  replicas: z
    .union([z.int().min(1).max(100), z.literal("perNode")])
    .default(1)
    .describe("How many pods run, or perNode for a DaemonSet. Default: 1."),
  ...resourceKeys("128Mi", "50m"),
  volumes: z.record(shapes.name, volume).default({}).describe("What it stores, by name. Default: nothing."),
  scratch: z
    .array(pathShape)
    .default([])
    .describe("Writable folders beside /tmp that start empty, such as [/var/cache/nginx]. Default: none."),
  writable: z.boolean().default(false).describe("It may write to its image's files, as root may. Default: false."),
  device: deviceShape
    .extend({
      group: z.int().min(0).optional().describe("The id of the group that owns it, such as 20. Default: none."),
    })
    .optional()
    .describe("A device of a node, which it opens without privileges. Default: none."),
  hostNetwork: z
    .strictObject({ why: reasonShape })
    .optional()
    .describe("Runs in its node's network, where no network policy protects it. Default: it has its own."),
});

export type Args = z.output<typeof keys>;

const areDistinct = (all: readonly string[]): boolean => new Set(all).size === all.length;

export const portsOf = ({ port, ports }: Args): Args["ports"] =>
  port === undefined ? ports : { http: { port, protocol: "TCP" }, ...ports };

const servesHttpDirectly = ({ address, ports, hostNetwork }: Args): boolean =>
  hostNetwork !== undefined || (address !== undefined && Object.keys(ports).length === 0);

export const schema = keys
  .refine((args) => args.route?.hasLogin !== false || !servesHttpDirectly(args), bypassesLogin)
  .refine(({ port, route, health }) => port !== undefined || (route === undefined && typeof health !== "string"), {
    path: ["port"],
    error: "the HTTP port that its route or its health check leads to, such as 8080",
  })
  .refine((args) => args.address === undefined || Object.keys(portsOf(args)).length > 0, {
    path: ["port"],
    error: "a port for its address, such as 8080",
  })
  .refine((args) => areDistinct(Object.values(portsOf(args)).map(({ port, protocol }) => `${port}/${protocol}`)), {
    path: ["ports"],
    error: "each port once",
  })
  .refine(({ volumes }) => areDistinct(Object.values(volumes).map(({ path }) => path)), {
    path: ["volumes"],
    error: "one volume for each path",
  })
  .refine(
    ({ replicas, stopped, volumes }) =>
      replicas !== "perNode" || !(stopped || Object.values(volumes).some(({ perReplica }) => perReplica)),
    { path: ["replicas"], error: "a number: a DaemonSet cannot be stopped, and has no volume per replica" },
  );
