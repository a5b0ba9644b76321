import { secret, shapes, urlShape } from "@isthmus/core";
import { z } from "zod";
import { defineApp } from "../common/define.ts";
import * as keys from "../common/shapes.ts";
import { images } from "../pins.ts";

const names = z.array(shapes.hostName).default([]);

const schema = z
  .strictObject({
    password: shapes.secretName.describe("The secret of this stack with the password of its web interface."),
    upstreams: z
      .array(shapes.address)
      .min(1)
      .describe("The resolvers that it asks, such as [9.9.9.9]. Not a router that asks Pi-hole in turn."),
    blocklists: z
      .array(urlShape({ protocol: /^https$/, error: "an https URL" }))
      .default(["https://raw.githubusercontent.com/StevenBlack/hosts/master/hosts"])
      .describe("Lists of names to block. Default: Steven Black's, as in Pi-hole itself."),
    allow: names.describe("Names that are never blocked, such as [s.youtube.com]. Default: none."),
    deny: names.describe("Further names to block, such as [ads.example.com]. Default: none."),
    replicas: z.int().min(1).max(9).default(2).describe("How many run, each on its own node. Default: 2."),
    ...keys.resourceKeys("256Mi", "100m"),
    ...keys.timeZoneKey,
    ...keys.commonKeys,
    ...keys.versionKey,
    address: keys.commonKeys.address.unwrap().describe("The address at which it answers DNS queries."),
  })
  .refine(({ upstreams, address }) => !upstreams.includes(address.address ?? ""), {
    path: ["upstreams"],
    error: "other resolvers than Pi-hole's own address, such as [9.9.9.9]",
  });

/**
 * Replicas stay in step because none keeps anything: each builds its settings from the stack file when it starts.
 * https://github.com/pi-hole/docker-pi-hole/tree/2026.07.2/src, https://github.com/pi-hole/FTL/tree/v6.4.1/src/config
 */
export const pihole = defineApp<z.output<typeof schema>>({
  name: "pihole",
  summary: "Pi-hole blocks ads by DNS and answers for the fleet's names, with two replicas behind one address.",
  schema,
  // It limits the rate of queries by client.
  seesClients: true,
  sticky: true,
  processes: ({ args }) => [
    {
      name: "main",
      image: keys.atVersion(images.pihole, args),
      replicas: args.replicas,
      apart: true,
      // Its start script sets file capabilities, and then runs the server as the user pihole.
      user: "root",
      // Gravity imports these lists into a new database and moves them away, so they are copies; awk ends their last lines.
      prepare: ["sh", "-ec", 'cd /lists; for list in *; do awk 1 "$list" >"/etc/pihole/$list"; done'],
      files: {
        "/lists/adlists.list": args.blocklists.join("\n"),
        "/lists/whitelist.txt": args.allow.join("\n"),
        "/lists/blacklist.txt": args.deny.join("\n"),
      },
      scratch: ["/etc/pihole"],
      resources: args,
      sizedAt: [],
      ports: { "dns-tcp": { port: 53 }, dns: { port: 53, protocol: "UDP" }, http: { port: 80 } },
      health: ["dig", "+short", "+norecurse", "+retry=0", "@127.0.0.1", "pi.hole"],
      namesIn: "FTLCONF_dns_hosts",
      environment: {
        TZ: args.timeZone,
        FTLCONF_webserver_api_password: secret(args.password),
        FTLCONF_dns_upstreams: args.upstreams.join(";"),
        // Clients are not in the pod's own subnet.
        FTLCONF_dns_listeningMode: "ALL",
        // The clock is the node's.
        FTLCONF_ntp_sync_active: "false",
      },
    },
  ],
  afterwards: ({ instance, args }) => [
    `let the router's DHCP hand out ${args.address.address ?? `the address of ${instance}`} as DNS server; nodes need another one beside it`,
  ],
});
