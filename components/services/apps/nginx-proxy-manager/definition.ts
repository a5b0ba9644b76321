import { secret } from "@isthmus/core";
import { z } from "zod";
import { defineApp } from "../common/define.ts";
import * as keys from "../common/shapes.ts";
import { images } from "../pins.ts";

const schema = z.strictObject({
  ...keys.adminKey("It is written to the pod's log, so change it at the first login."),
  data: keys.volumeKey("2Gi", "its database, nginx's configuration and logs"),
  certificates: keys.volumeKey("1Gi", "certificates from Let's Encrypt"),
  ...keys.resourceKeys("256Mi", "100m"),
  ...keys.storingAppKeys,
  address: keys.commonKeys.address.unwrap().describe("The address of its ports 80 and 443, and of 81 without a route."),
});

/**
 * One replica: a change reloads only the nginx beside the process that took it, so a second one would serve stale routes.
 * https://github.com/NginxProxyManager/nginx-proxy-manager/tree/v2.15.1: docker/, backend/setup.js, backend/internal/nginx.js
 */
export const nginxProxyManager = defineApp<z.output<typeof schema>>({
  name: "nginx-proxy-manager",
  summary: "Nginx Proxy Manager is a reverse proxy that is configured in its web interface.",
  schema,
  // Its access lists go by address.
  seesClients: true,
  volumes: ({ data, certificates }) => ({
    data: { ...data, hasDatabase: true, at: ["data"] },
    certificates: { ...certificates, at: ["certificates"] },
  }),
  processes: ({ args }) => [
    {
      name: "main",
      image: keys.atVersion(images.nginxProxyManager, args),
      // It refuses to start as anybody else.
      user: "root",
      resources: args,
      sizedAt: [],
      ports: { proxy: { port: 80 }, https: { port: 443 }, http: { port: 81 } },
      health: "/api/",
      environment: {
        INITIAL_ADMIN_EMAIL: args.admin.email,
        INITIAL_ADMIN_PASSWORD: secret(args.admin.password),
        DISABLE_IPV6: "true",
      },
      mounts: { data: "/data", certificates: "/etc/letsencrypt" },
    },
  ],
  afterwards: ({ instance }) => [`log in to ${instance} and change the password: it logs the first one`],
});
