import {
  entryAddresses,
  generated,
  opaqueSecret,
  servingCertificate,
  type ObjectPlan,
  type ServiceContext,
  type TlsServer,
} from "@isthmus/core";
import { membersBySite, type MinioArgs } from "./schema.ts";

type Context = ServiceContext<MinioArgs>;

/** Of the S3 API. */
export const storePort = 9000;

/** Names of the Secrets; the root one is also that of its generated password. */
export const minioNames = (instance: string) => ({
  root: `${instance}-root`,
  tls: `${instance}-tls`,
  trusted: `${instance}-trusted-ca`,
});

/** `authorities`: of others that it speaks to, by name. */
export function minioObjects(context: Context, authorities: Readonly<Record<string, unknown>>): ObjectPlan[] {
  const { instance, needs } = context;
  const names = minioNames(instance);
  return [
    certificate(context),
    // Only the CA: servers trust one another through renewals of their certificates.
    opaqueSecret(context, {
      id: "trusted-ca",
      name: names.trusted,
      data: { "ca.crt": needs.get("certificates").ca, ...authorities },
    }),
    opaqueSecret(context, {
      id: "root",
      name: names.root,
      data: { rootUser: "root", rootPassword: generated(names.root, "password") },
    }),
  ];
}

function certificate(context: Context): ObjectPlan {
  const { instance, args } = context;
  return servingCertificate(context, {
    name: minioNames(instance).tls,
    servers: [storeService(context), membersService(context)],
    dnsNames: [args.hostName],
    ipAddresses: entryAddresses(args.reach),
  });
}

/** Whichever server answers: for clients, and for the jobs of the chart. */
export function storeService({ instance, namespace }: Pick<Context, "instance" | "namespace">): TlsServer {
  return { service: instance, namespace };
}

/**
 * Each server by its own name. The chart has them call one another `https://<pod>.<instance>-svc.<namespace>.svc`, without the
 * cluster's domain: https://github.com/minio/minio/blob/master/helm/minio/templates/statefulset.yaml
 */
function membersService(context: Context): TlsServer {
  const { instance, namespace, site } = context;
  const members = membersBySite(context)[site.name] ?? 0;
  const pods = Array.from({ length: members }, (_, index) => `${instance}-${index}`);
  return { service: `${instance}-svc`, namespace, pods };
}
