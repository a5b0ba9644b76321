import { generated, secret, shapes, taintsOf, type ServiceContext } from "@isthmus/core";
import { stringify } from "yaml";
import { z } from "zod";
import type { Process } from "../common/app.ts";
import { defineApp } from "../common/define.ts";
import * as keys from "../common/shapes.ts";
import { images } from "../pins.ts";

const schema = z.strictObject({
  ...keys.adminKey("It needs at least 8 characters."),
  systems: z
    .record(shapes.name, shapes.address)
    .default({})
    .describe(
      "Other machines with an agent, such as { nas: 10.0.0.20 }. The hub deletes systems that are neither nodes nor listed here. Default: none.",
    ),
  data: keys.volumeKey("2Gi", "its users and measurements"),
  ...keys.resourceKeys("64Mi", "50m"),
  ...keys.storingAppKeys,
});

type Context = ServiceContext<z.output<typeof schema>>;

const agentPort = 45_876;
const keyName = (instance: string): string => `${instance}-hub`;

/**
 * The hub connects to the agents by SSH with a generated key, so nobody has to copy a key or a token.
 * https://github.com/henrygd/beszel/tree/v0.18.8/internal: dockerfile_hub, dockerfile_agent, hub/hub.go, hub/config, migrations
 */
export const beszel = defineApp<Context["args"]>({
  name: "beszel",
  summary: "Beszel is light monitoring: a hub, and an agent on every node that is paired with it.",
  schema,
  volumes: ({ data }) => ({ data: { ...data, hasDatabase: true, at: ["data"] } }),
  generates: ({ instance }) => [{ name: keyName(instance), kind: "sshKey" }],
  processes: (context) => [hub(context), agent(context)],
});

function hub({ instance, args, site }: Context): Process {
  const nodes = Object.fromEntries(site.topology.nodes.map(({ name, address }) => [name, address]));
  const systems = Object.entries({ ...nodes, ...args.systems }).map(([name, host]) => ({
    name,
    host,
    port: agentPort,
  }));
  return {
    name: "main",
    image: keys.atVersion(images.beszel, args),
    user: 1000,
    resources: args,
    sizedAt: [],
    ports: { http: { port: 8090 } },
    health: "/api/health",
    environment: {
      USER_EMAIL: args.admin.email,
      USER_PASSWORD: secret(args.admin.password),
      ...(args.route && { APP_URL: `https://${args.route.host}` }),
    },
    mounts: { data: "/beszel_data" },
    files: {
      "/beszel_data/id_ed25519": generated(keyName(instance), "privateKey"),
      "/beszel_data/config.yml": stringify({ systems }),
    },
  };
}

const agent = ({ instance, args, site }: Context): Process => ({
  name: "agent",
  image: keys.atVersion(images.beszel, args).replace("/beszel:", "/beszel-agent:"),
  replicas: "perNode",
  tolerations: taintsOf(site.topology.nodes),
  user: 1000,
  resources: { memory: "32Mi", cpu: "20m" },
  ports: { ssh: { port: agentPort } },
  environment: { LISTEN: String(agentPort), KEY: generated(keyName(instance), "publicKey") },
  scratch: ["/var/lib/beszel-agent"],
  host: { network: true, why: "it measures the network interfaces of its node" },
});
