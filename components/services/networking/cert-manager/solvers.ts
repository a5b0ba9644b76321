import { secret, type Values, type ZoneServer } from "@isthmus/core";

/** How ownership of a zone is proved: the Secret that holds the keys for it, and what an issuer says of both. */
interface Solver {
  readonly holder: { readonly id: string; readonly name: string };
  readonly data: Values;
  readonly dns01: Values;
}

/** https://cert-manager.io/docs/configuration/acme/dns01/ */
export function solverFor(server: ZoneServer, instance: string): Solver {
  if ("cloudflare" in server) {
    const holder = { id: "cloudflare-token", name: `${instance}-cloudflare` };
    const apiTokenSecretRef = { name: holder.name, key: "api-token" };
    const data = { "api-token": secret(server.cloudflare.token) };
    return { holder, data, dns01: { cloudflare: { apiTokenSecretRef } } };
  }
  if ("route53" in server) {
    const holder = { id: "route53-key", name: `${instance}-route53` };
    const { accessKeyId, secretAccessKey } = server.route53;
    const data = { "access-key-id": secret(accessKeyId), "secret-access-key": secret(secretAccessKey) };
    const reference = (key: string) => ({ name: holder.name, key });
    const route53 = {
      // Route 53 has no regions, and its client asks for one: https://cert-manager.io/docs/configuration/acme/dns01/route53/
      region: "us-east-1",
      accessKeyIDSecretRef: reference("access-key-id"),
      secretAccessKeySecretRef: reference("secret-access-key"),
    };
    return { holder, data, dns01: { route53 } };
  }
  const holder = { id: "tsig-key", name: `${instance}-tsig` };
  const { server: address, port, key } = server.rfc2136;
  const rfc2136 = {
    nameserver: `${address}:${port}`,
    tsigKeyName: key.name,
    tsigAlgorithm: "HMACSHA256",
    tsigSecretSecretRef: { name: holder.name, key: "secret" },
  };
  return { holder, data: { secret: secret(key.secret) }, dns01: { rfc2136 } };
}

/** https://cert-manager.io/docs/configuration/acme/http01/ */
export const httpSolver = (className: string): Values => ({
  ingress: {
    // As an annotation: a public Traefik has no right to read IngressClasses.
    class: className,
    // The default would open a port on every node.
    serviceType: "ClusterIP",
    ingressTemplate: { metadata: { annotations: { "traefik.ingress.kubernetes.io/router.entrypoints": "web" } } },
  },
});
