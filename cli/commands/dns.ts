import { declare } from "../lib/command/declare.ts";
import { oneOf, preset, required, text } from "../lib/command/option.ts";
import { config, file } from "../lib/command/shared.ts";
import { dnsFormats } from "../lib/dns/formats.ts";

export const command = declare({
  name: "dns",
  summary: "prints the DNS records of all sites, as a name server or a router takes them",
  notes: "The zone is the fleet's: it is the same for each site, unless their networks have the same range.",
  arguments: {},
  options: {
    config,
    format: required(oneOf("format", "what reads it", dnsFormats)),
    from: preset(
      oneOf<"files" | "stacks">("source", "the stack files, or what the last `up` of each stack left", [
        "files",
        "stacks",
      ]),
      "files",
    ),
    site: {
      ...text("site", "where the name server is, if sites have networks with the same range"),
      completes: "sites",
    },
    zone: text("name", "another zone than the fleet's own, such as 20.0.10.in-addr.arpa"),
    before: file("the zone file that this one replaces: its serial is raised if records changed"),
  },
  examples: [
    "dns --format hosts",
    "dns --format dnsmasq > /etc/dnsmasq.d/homelab.conf",
    "dns --format zone --before /etc/bind/homelab.zone > new.zone",
    "dns --format unbound --from stacks",
  ],
  finding: "the stack files are not in order",
  needs: ["stack files"],
  run: async (given) => (await import("./run/dns.ts")).dns(given),
});
