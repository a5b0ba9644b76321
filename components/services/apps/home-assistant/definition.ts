import { readFileSync } from "node:fs";
import type { ClaimContext } from "@isthmus/core";
import { stringify } from "yaml";
import { z } from "zod";
import { defineApp } from "../common/define.ts";
import * as keys from "../common/shapes.ts";
import { images } from "../pins.ts";

const schema = z.strictObject({
  device: keys.deviceShape.optional().describe("A Zigbee or Z-Wave stick. Default: none."),
  discovery: z
    .boolean()
    .default(false)
    .describe(
      "Runs in its node's network to find devices by mDNS and SSDP, with port 8123 open there. Default: false.",
    ),
  config: keys.volumeKey("5Gi", "its configuration and history"),
  ...keys.resourceKeys("800Mi", "250m"),
  ...keys.timeZoneKey,
  ...keys.storingAppKeys,
  route: keys.routeAfterSetUp,
});

type Args = z.output<typeof schema>;

const httpFile = "/etc/isthmus/http.yaml";
const scriptFile = "/etc/isthmus/prepare.sh";

/** https://github.com/home-assistant/core: Dockerfile, rootfs/etc/services.d/home-assistant/run, components/http */
export const homeAssistant = defineApp<Args>({
  name: "home-assistant",
  summary: "Home Assistant automates a home, on the node that has its USB stick.",
  schema,
  traits: { openOnHosts: true },
  volumes: ({ config }) => ({ config: { ...config, hasDatabase: true, at: ["config"] } }),
  processes: ({ args, site }) => [
    {
      name: "main",
      image: keys.atVersion(images.homeAssistant, args),
      // It starts through s6, and installs the packages of integrations while it runs.
      user: "root",
      prepare: ["bash", scriptFile, "/config", httpFile],
      resources: args,
      sizedAt: [],
      ports: { http: { port: 8123 } },
      // S6_SERVICES_GRACETIME: the time that the recorder gets to close its database.
      stopSeconds: 240,
      environment: { TZ: args.timeZone },
      mounts: { config: "/config" },
      files: {
        [httpFile]: stringify(httpSettings({ args, site })),
        [scriptFile]: readFileSync(new URL("scripts/prepare.sh", import.meta.url), "utf8"),
      },
      device: args.device,
      host: args.discovery ? { network: true, why: "it finds devices by multicast in the home network" } : undefined,
    },
  ],
  afterwards: ({ instance }) => [`open ${instance} right away and create its owner: the first visitor can do that`],
});

/** An ingress on another node reaches a pod in the host's network from that node's address. */
function httpSettings({ args, site }: Pick<ClaimContext<Args>, "args" | "site">) {
  if (args.route === undefined) return {};
  const nodes = args.discovery ? site.topology.nodes.map(({ address }) => address) : [];
  return { use_x_forwarded_for: true, trusted_proxies: [site.kubernetes.podCidr, ...nodes] };
}
