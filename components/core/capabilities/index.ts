import type { z } from "zod";
import { backupStore } from "./backup-store.ts";
import { cache } from "./cache.ts";
import { certificates } from "./certificates.ts";
import { cni } from "./cni.ts";
import { dns } from "./dns.ts";
import { dnsZones } from "./dns-zones.ts";
import { gatewayApi } from "./gateway-api.ts";
import { gpus } from "./gpus.ts";
import { identity } from "./identity.ts";
import { privateIngress, publicIngress } from "./ingress.ts";
import { loadBalancer } from "./load-balancer.ts";
import { localVolumes } from "./local-volumes.ts";
import { logs } from "./logs.ts";
import { mail } from "./mail.ts";
import { mesh } from "./mesh.ts";
import { metrics } from "./metrics.ts";
import { mysql } from "./mysql.ts";
import { nodePort } from "./node-port.ts";
import { objectStore } from "./object-store.ts";
import { postgres } from "./postgres.ts";
import { registry } from "./registry.ts";
import { sealedSecrets } from "./sealed-secrets.ts";
import { secrets } from "./secrets.ts";
import { sharedVolumes } from "./shared-volumes.ts";
import { mountedSecrets } from "./mounted-secrets.ts";
import { syncedSecrets } from "./synced-secrets.ts";
import { traces } from "./traces.ts";
import { volumes } from "./volumes.ts";

/** Everything that one service can give to another. */
export const capabilities = [
  cni,
  dns,
  dnsZones,
  loadBalancer,
  nodePort,
  certificates,
  publicIngress,
  privateIngress,
  volumes,
  sharedVolumes,
  localVolumes,
  objectStore,
  backupStore,
  postgres,
  mysql,
  cache,
  secrets,
  syncedSecrets,
  mountedSecrets,
  sealedSecrets,
  identity,
  registry,
  mail,
  metrics,
  logs,
  traces,
  mesh,
  gpus,
  gatewayApi,
] as const;

type Known = (typeof capabilities)[number];
type Called<Name extends CapabilityName> = Extract<Known, { readonly name: Name }>;

export type CapabilityName = Known["name"];
/** Those of which a consumer may claim something of its own. */
export type ClaimableName = Extract<Known, { readonly example: { readonly claim: unknown } }>["name"];

/** What a provider of a capability says when the plan is made. */
export type OfferOf<Name extends CapabilityName> = Called<Name>["example"]["offer"];
/** What a consumer may claim of it. */
export type ClaimOf<Name extends ClaimableName> = z.output<NonNullable<Called<Name>["claim"]>>;
/** What it is granted. */
export type GrantOf<Name extends ClaimableName> = Extract<
  Called<Name>["example"],
  { readonly grant: unknown }
>["grant"];

/** Those of which what was given stays when their provider does not run. */
export const stayingCapabilities: ReadonlySet<CapabilityName> = new Set(
  capabilities.filter((capability) => "stays" in capability && capability.stays === true).map(({ name }) => name),
);

export const capabilityNames: readonly CapabilityName[] = capabilities.map(({ name }) => name);
