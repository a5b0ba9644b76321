import { defineCapability } from "./define.ts";

export interface CertificatesOffer {
  /** ClusterIssuer of certificates that the whole world trusts; absent where the site has none. */
  readonly publicIssuer?: string | undefined;
  /** DNS zones that the public issuer can prove to own; names outside them get no certificate. */
  readonly publicZones?: readonly string[] | undefined;
  /** Further zones, whose names are proved by HTTP-01, and the instance that the challenges arrive at. */
  readonly http01?: { readonly ingress: string; readonly zones: readonly string[] } | undefined;
  /** ClusterIssuer of the site's own CA. */
  readonly internalIssuer: string;
  /** Namespace of the Secrets that a ClusterIssuer signs with. */
  readonly keysIn: string;
  /** PEM of the site's own CA: a reference. */
  readonly ca: unknown;
}

const offer: CertificatesOffer = {
  publicIssuer: "public",
  internalIssuer: "internal",
  keysIn: "cert-manager",
  ca: { $generated: "site-ca", part: "certificate" },
};

/** Who needs a certificate makes a `Certificate` of one of these issuers (`servingCertificate`). */
export const certificates = defineCapability({
  name: "certificates",
  stays: true,
  summary: "certificates of the site's own CA and of a public one",
  example: { offer },
});
