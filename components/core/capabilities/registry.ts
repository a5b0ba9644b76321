import { asJson } from "../reference.ts";
import { defineCapability, nothingMore } from "./define.ts";

/** Leaves of type `unknown` may be references. */
export interface RegistryOffer {
  /** Host, with a port where it is not 443: `registry.home.arpa`. */
  readonly host: string;
  /** Who may pull; absent: everybody. */
  readonly login?: { readonly user: string; readonly password: unknown } | undefined;
}

const offer: RegistryOffer = { host: "registry.home.arpa", login: { user: "puller", password: { $secret: "puller" } } };

/** A registry of container images. */
export const registry = defineCapability({
  name: "registry",
  summary: "a registry of container images",
  claim: nothingMore,
  // What `imagePullSecrets` take: https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/
  secretType: "kubernetes.io/dockerconfigjson",
  entries: ({ host, login }: RegistryOffer) => ({
    ".dockerconfigjson": asJson({
      auths: login === undefined ? {} : { [host]: { username: login.user, password: login.password } },
    }),
  }),
  example: { offer, claim: {}, grant: offer },
});

/** What a replica at another site reads of it. */
export interface RegistryExport {
  readonly endpoint: string;
  readonly ca: unknown;
  readonly password: unknown;
  /** Changes with the password. */
  readonly fingerprint: unknown;
}
