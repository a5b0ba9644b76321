import { z } from "zod";
import { isInZone, shapes } from "@isthmus/core";
import { acmeAccount } from "../zones/acme.ts";
import { countStated, statedServer, zoneServers } from "../zones/schema.ts";

const acmeSettings = z
  .strictObject({
    email: acmeAccount.email,
    server: acmeAccount.server,
    ...zoneServers,
    http01: z
      .strictObject({
        ingress: shapes.name.describe("The public Traefik instance that the router forwards port 80 to."),
        zones: z.array(shapes.hostName).min(1).describe("Zones whose names lead to that router."),
      })
      .optional()
      .describe(
        "Prove names by HTTP-01: this works with any DNS provider, needs port 80 open, and gives no wildcards.",
      ),
    nameservers: acmeAccount.nameservers,
  })
  .refine(
    ({ cloudflare, route53, rfc2136 }) => countStated([cloudflare, route53, rfc2136]) <= 1,
    "at most one of cloudflare, route53 and rfc2136",
  )
  .refine((acme) => {
    const byDns = statedServer(acme)?.zones ?? [];
    return !(acme.http01?.zones ?? []).some((one) =>
      byDns.some((other) => isInZone(one, other) || isInZone(other, one)),
    );
  }, "zones for http01 that do not overlap with those for DNS-01");

export const schema = z.strictObject({
  acme: acmeSettings
    .optional()
    .describe(
      "Publicly trusted certificates, for names in zones that are yours: that is proved by records there (DNS-01), so that nothing has to be open to the internet. Without `cloudflare`, `route53`, `rfc2136` and `http01`, the zones of the site's ExternalDNS, by its keys. Without `acme`, there are only certificates of the site's own CA, and no public routes.",
    ),
  replicas: z
    .int()
    .min(1)
    .max(3)
    .default(1)
    .describe(
      "Pods of each of the three components, 1 to 3. Default: 1, as existing certificates are served without them.",
    ),
});

export type Args = z.infer<typeof schema>;
