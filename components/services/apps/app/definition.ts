import { defineApp } from "../common/define.ts";
import { ofOwnImage } from "../common/own-image.ts";
import { portsOf, schema, type Args } from "./schema.ts";

/** Any image, described in the stack file. */
export const app = defineApp<Args>({
  name: "app",
  summary: "Any container image, with its volumes, variables, route and claims; no manifests needed.",
  schema,
  traits: { openOnHosts: true },
  volumes: ({ volumes }) =>
    Object.fromEntries(Object.entries(volumes).map(([name, volume]) => [name, { ...volume, at: ["volumes", name] }])),
  claims: ({ args }) => args.claims,
  processes: ({ args }) => [
    {
      name: "main",
      ...ofOwnImage(args),
      command: args.command,
      args: args.args,
      replicas: args.replicas,
      autoscaling: args.autoscaling,
      resources: args,
      sizedAt: [],
      ports: portsOf(args),
      health: args.health,
      healthHost: args.route?.host,
      mounts: Object.fromEntries(Object.entries(args.volumes).map(([name, { path }]) => [name, path])),
      scratch: args.scratch,
      writable: args.writable,
      device: args.device,
      host: args.hostNetwork && { network: true, why: args.hostNetwork.why },
    },
  ],
});
