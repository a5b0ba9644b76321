/** Traefik's own ACME client, in the pod of the Traefik that k3s brings: https://doc.traefik.io/traefik/reference/install-configuration/tls/certificate-resolvers/acme/ */
import {
  opaqueSecret,
  secret,
  type Needs,
  type ObjectPlan,
  type PodFragment,
  type Store,
  type Values,
} from "@isthmus/core";
import { z } from "zod";
import { acmeAccount, directoryOf } from "../zones/acme.ts";
import { countStated, zoneServers } from "../zones/schema.ts";
import type { Context } from "./schema.ts";

/** Traefik finds a name's zone by itself. */
const withoutZones = { zones: true } as const;

export const acmeSettings = z
  .strictObject({
    ...acmeAccount,
    cloudflare: zoneServers.cloudflare.unwrap().omit(withoutZones).optional().describe("Names at Cloudflare."),
    route53: zoneServers.route53.unwrap().omit(withoutZones).optional().describe("Names at Amazon Route 53."),
    rfc2136: zoneServers.rfc2136
      .unwrap()
      .omit(withoutZones)
      .optional()
      .describe("Names at a name server of your own that takes dynamic updates (RFC 2136)."),
  })
  .refine(
    ({ cloudflare, route53, rfc2136 }) => countStated([cloudflare, route53, rfc2136]) === 1,
    "exactly one of cloudflare, route53 and rfc2136",
  );

type Acme = z.infer<typeof acmeSettings>;

/** By the names that Traefik's ACME library reads: https://go-acme.github.io/lego/dns/ */
function dnsProvider({ cloudflare, route53, rfc2136 }: Acme): { readonly name: string; readonly variables: Values } {
  if (cloudflare !== undefined)
    return { name: "cloudflare", variables: { CF_DNS_API_TOKEN: secret(cloudflare.token) } };
  if (route53 !== undefined) {
    const variables = {
      AWS_ACCESS_KEY_ID: secret(route53.accessKeyId),
      AWS_SECRET_ACCESS_KEY: secret(route53.secretAccessKey),
      // Route 53 has no regions, and its client asks for one.
      AWS_REGION: "us-east-1",
    };
    return { name: "route53", variables };
  }
  if (rfc2136 === undefined) throw new Error("the schema lets no `acme` without a DNS provider through");
  const variables = {
    RFC2136_NAMESERVER: `${rfc2136.server}:${rfc2136.port}`,
    RFC2136_TSIG_KEY: rfc2136.key.name,
    RFC2136_TSIG_ALGORITHM: "hmac-sha256.",
    RFC2136_TSIG_SECRET: secret(rfc2136.key.secret),
  };
  return { name: "rfc2136", variables };
}

const holder = { id: "acme", name: "traefik-acme" } as const;

/** What lets it write the proofs into DNS. */
export const acmeSecret = (context: Context, acme: Acme): ObjectPlan =>
  opaqueSecret(context, { ...holder, data: dnsProvider(acme).variables });

/** Without a volume each restart would order all certificates again, and Let's Encrypt issues the same one five times a week. */
export function certificateStore(needs: Needs): Store {
  const { storageClass, withoutBackup, moves, freedFromDeadNode } = needs.get("volumes");
  return {
    what: "certificates from ACME, and the account's key",
    size: "1Gi",
    backup: { none: "Traefik orders them again" },
    storageClass: withoutBackup ?? storageClass,
    moves,
    freedFromDeadNode,
  };
}

/** The resolver has the name that guides, and so existing Ingress objects, use. */
export function acmeFlags(acme: Acme): readonly string[] {
  const settings = {
    email: acme.email,
    caServer: directoryOf(acme.server),
    storage: "/data/acme.json",
    "dnsChallenge.provider": dnsProvider(acme).name,
    "dnsChallenge.resolvers": acme.nameservers.join(","),
  };
  return Object.entries(settings).map(([key, value]) => `--certificatesResolvers.letsencrypt.acme.${key}=${value}`);
}

/** The chart's values for the volume and the keys. */
export const acmeValues = ({ storageSize, storageClass }: PodFragment): Values => ({
  persistence: { enabled: true, size: storageSize, storageClass },
  // Traefik refuses a file that its group may read, which the kubelet would make of it at each start by the default policy.
  podSecurityContext: { fsGroup: 65_532, fsGroupChangePolicy: "OnRootMismatch" },
  envFrom: [{ secretRef: { name: holder.name } }],
});
