import { hashOf } from "./data-hash.ts";
import type { ObjectPlan } from "./plan.ts";
import { generated, referencesIn, type Reference } from "./reference.ts";
import { serverNames, type TlsServer } from "./server-names.ts";
import type { ServiceContext } from "./service.ts";

type Owner = Pick<ServiceContext<unknown>, "namespace" | "from">;

interface SecretData {
  readonly id: string;
  readonly name: string;
  readonly data: Readonly<Record<string, unknown>>;
  /** Default: Opaque. */
  readonly type?: string | undefined;
}

/**
 * Annotations for pods that read the generated passwords in `data`. A pod reads them when it starts, so a new password has to replace it.
 * A secret of the stack gets none: a person chose it, and its fingerprint would help to guess it.
 */
export function passwordMarks(data: unknown): Readonly<Record<string, Reference>> {
  const names = referencesIn(data).flatMap((leaf) =>
    "$generated" in leaf && leaf.part === "password" ? [leaf.$generated] : [],
  );
  return Object.fromEntries(
    names.map((name) => [`isthmus.dev/grant-${hashOf(name).slice(0, 8)}`, generated(name, "fingerprint")]),
  );
}

/** A Secret in the service's namespace. Values are references: what they stand for is known only when it is deployed. */
export function opaqueSecret({ namespace, from }: Owner, { id, name, data, type = "Opaque" }: SecretData): ObjectPlan {
  const metadata = { name, namespace };
  return { id, from, manifest: { apiVersion: "v1", kind: "Secret", metadata, type, stringData: data } };
}

export interface ServingNames {
  /** Of the object in the plan. Default: `certificate`. */
  readonly id?: string | undefined;
  /** Of the Certificate, and of the Secret that it fills. */
  readonly name: string;
  /** The Services that are reached with it: it holds every name that pods may call them by. */
  readonly servers: readonly TlsServer[];
  /** Names beside those, such as one of the site's zone. */
  readonly dnsNames: readonly string[];
  readonly ipAddresses: readonly string[];
}

/** The certificate of servers, signed by the site's own CA: valid for 90 days, renewed after 60. */
export function servingCertificate(
  { namespace, from, needs }: Owner & Pick<ServiceContext<unknown>, "needs">,
  { id = "certificate", name, servers, dnsNames, ipAddresses }: ServingNames,
): ObjectPlan {
  return {
    id,
    from,
    manifest: {
      apiVersion: "cert-manager.io/v1",
      kind: "Certificate",
      metadata: { name, namespace },
      spec: {
        secretName: name,
        duration: "2160h",
        renewBefore: "720h",
        privateKey: { algorithm: "ECDSA", size: 256, rotationPolicy: "Always" },
        dnsNames: [...new Set([...dnsNames, ...serverNames(servers)])],
        ipAddresses: [...ipAddresses],
        issuerRef: { group: "cert-manager.io", kind: "ClusterIssuer", name: needs.get("certificates").internalIssuer },
      },
    },
  };
}
