import { defineService, type Footprint } from "@isthmus/core";
import { isPrivateZone, statedServer } from "../zones/schema.ts";
import { alerts } from "./alerts.ts";
import { dashboard } from "./dashboard.ts";
import { port, release } from "./release.ts";
import { schema, type Args, type Context } from "./schema.ts";
import { keys } from "./server.ts";

/** Keeps the site's names at whoever answers for their zones. Which names these are follows from the plan: plan/published-names.ts. */
export const externalDns = defineService<Args>({
  name: "external-dns",
  summary:
    "ExternalDNS writes the site's names into zones at Cloudflare, Route 53, a name server of your own or Pi-hole.",
  priority: "high",
  schema,
  requires: () => [],
  provides: ["dnsZones"],
  providing: (args) => (publicZones(args) === undefined ? [] : ["dnsZones"]),
  offers: ({ args }) => {
    const offer = publicZones(args);
    return offer === undefined ? {} : { dnsZones: offer };
  },
  publishes: ({ args }) => {
    const zones = statedServer(args)?.zones ?? args.pihole?.zones ?? [];
    const { leadsTo } = args;
    return { zones, ...(leadsTo === undefined ? {} : { leadsTo: typeof leadsTo === "string" ? [leadsTo] : leadsTo }) };
  },
  footprint,
  privileges: ({ instance, namespace }) => ({
    permissions: [
      {
        subject: instance,
        in: namespace,
        may: ["* verbs"],
        why: "it notes in the status of the names that stand in its own namespace which it has read",
      },
    ],
  }),
  alerts: () => alerts,
  dashboard,
  charts: (context) => [release(context)],
  objects: (context) => [keys(context)],
});

/** What others may be lent: zones that the world can ask for. */
function publicZones(args: Args) {
  const stated = statedServer(args);
  const zones = stated?.zones.filter((zone) => !isPrivateZone(zone)) ?? [];
  return stated === undefined || zones.length === 0 ? undefined : { zones, server: stated.server };
}

function footprint({ instance, args, site }: Context): Footprint {
  const elsewhere = args.cloudflare !== undefined || args.route53 !== undefined;
  return {
    workloads: [
      {
        name: "external-dns",
        controller: "Deployment",
        members: { perSite: { [site.name]: 1 } },
        selector: { "app.kubernetes.io/name": "external-dns", "app.kubernetes.io/instance": instance },
        requests: { memory: "64Mi", cpu: "10m" },
        limits: { memory: "128Mi" },
        architectures: ["amd64", "arm64"],
        uses: [],
        // Names that were written stay.
        reads: { kind: "nothing" },
        writes: { kind: "any" },
        restarts: { by: "itself", within: "1m" },
        runsOn: { required: [], preferred: [], tolerations: [], spread: [] },
        reaches: [],
        ...(elsewhere ? { undoneOffline: ["names that change are not written"] } : {}),
        admits: [{ port, from: ["metrics"] }],
      },
    ],
    podSecurity: "restricted",
  };
}
