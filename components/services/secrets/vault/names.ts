import { entryPort, type ServiceContext, type TlsServer } from "@isthmus/core";
import type { VaultArgs } from "./schema.ts";
import { votersBySite } from "./voters.ts";

/** Names that the chart derives from the release. */
export function vaultNames({ instance, args: { product } }: Pick<ServiceContext<VaultArgs>, "instance" | "args">) {
  const full = instance.includes(product) ? instance : `${instance}-${product}`;
  return {
    // Another product is another release: no chart may change what the other one made.
    release: product === "vault" ? instance : full,
    full,
    internal: `${full}-internal`,
    tls: `${full}-tls`,
    keys: `${full}-unseal`,
    program: `${full}-program`,
    people: `${full}-people`,
    signOn: `${full}-login`,
  };
}

/** The URL of API and UI. */
export const addressOf = ({ hostName, reach }: VaultArgs): string => `https://${hostName}:${entryPort(reach, 8200)}`;

/** Each server by its own name, which it tells to the others and joins them by. */
export function vaultMembers(
  context: Pick<ServiceContext<VaultArgs>, "instance" | "namespace" | "args" | "site">,
): TlsServer {
  const { namespace, site } = context;
  const { full, internal } = vaultNames(context);
  const pods = Array.from({ length: votersBySite(context)[site.name] ?? 0 }, (_, index) => `${full}-${index}`);
  return { service: internal, namespace, pods };
}
