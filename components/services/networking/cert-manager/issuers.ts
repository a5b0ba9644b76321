import {
  generated,
  opaqueSecret,
  type ObjectPlan,
  type OfferOf,
  type ServiceContext,
  type Values,
} from "@isthmus/core";

import { statedServer } from "../zones/schema.ts";
import { directoryOf } from "../zones/acme.ts";
import { type Args } from "./schema.ts";
import { httpSolver, solverFor } from "./solvers.ts";

type Context = ServiceContext<Args>;
type DnsZones = OfferOf<"dnsZones">;

export const publicIssuer = "public";
export const internalIssuer = "internal";

export const caName = (instance: string): string => `${instance}-ca`;

export function resolvers({ acme }: Args): Values {
  if (acme === undefined) return {};
  return { dns01RecursiveNameservers: acme.nameservers.join(","), dns01RecursiveNameserversOnly: true };
}

export function internalCa({ instance, namespace, from }: Context): ObjectPlan[] {
  const name = caName(instance);
  return [
    {
      id: "internal-ca",
      from,
      manifest: {
        apiVersion: "v1",
        kind: "Secret",
        metadata: { name, namespace },
        type: "kubernetes.io/tls",
        stringData: { "tls.crt": generated(name, "certificate"), "tls.key": generated(name, "privateKey") },
      },
    },
    {
      id: "issuer-internal",
      after: [`release/${instance}`, "object/internal-ca"],
      from,
      manifest: {
        apiVersion: "cert-manager.io/v1",
        kind: "ClusterIssuer",
        metadata: { name: internalIssuer },
        spec: { ca: { secretName: name } },
      },
    },
  ];
}

/** The zones that public names may be in, and who answers for them: as it is stated, or as it is offered. */
export function publicZones({ args, needs }: Pick<Context, "args" | "needs">): DnsZones | undefined {
  if (args.acme === undefined) return undefined;
  return statedServer(args.acme) ?? (args.acme.http01 === undefined ? needs.get("dnsZones") : undefined);
}

export function publicAuthority(context: Context, acme: NonNullable<Args["acme"]>): ObjectPlan[] {
  const { instance, from } = context;
  const found = publicZones(context);
  const byDns = found === undefined ? [] : [{ ...solverFor(found.server, instance), zones: found.zones }];
  const solvers = [
    ...byDns.map(({ zones, dns01 }) => ({ selector: { dnsZones: zones }, dns01 })),
    ...(acme.http01 === undefined
      ? []
      : [{ selector: { dnsZones: acme.http01.zones }, http01: httpSolver(acme.http01.ingress) }]),
  ];
  const server = directoryOf(acme.server);
  return [
    ...byDns.map(({ holder, data }) => opaqueSecret(context, { ...holder, data })),
    {
      id: "issuer-public",
      after: [`release/${instance}`, ...byDns.map(({ holder }) => `object/${holder.id}`)],
      from,
      manifest: {
        apiVersion: "cert-manager.io/v1",
        kind: "ClusterIssuer",
        metadata: { name: publicIssuer },
        spec: {
          acme: {
            server,
            email: acme.email,
            privateKeySecretRef: { name: `${instance}-acme-account` },
            solvers,
          },
        },
      },
    },
  ];
}
