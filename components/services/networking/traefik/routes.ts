import { hostsOfRoute, unique, type ClaimOf, type Manifest, type ObjectPlan, type SourcePath } from "@isthmus/core";
import { chainOf, middlewareObjects } from "./middlewares.ts";
import { apiVersion, inClass, installed } from "./names.ts";
import type { Context, TraefikArgs } from "./schema.ts";

type IngressName = "ingress/public" | "ingress/private";

/** What an instance provides. */
export const capability = (exposure: TraefikArgs["exposure"]): IngressName => `ingress/${exposure}`;

/** A claim of it, with the names of its objects. */
interface Route extends ClaimOf<IngressName> {
  readonly name: string;
  readonly namespace: string;
  readonly claimedBy: string;
  readonly from: SourcePath;
}

/**
 * What every TLS connection of the instance has to keep to. A client that names a host without a certificate is turned
 * away in the handshake; a host without a route gets a 404.
 */
export function tlsOptions(context: Context): ObjectPlan {
  const { namespace, from } = context;
  return {
    id: "tls-options",
    after: [installed(context)],
    from,
    manifest: {
      apiVersion,
      kind: "TLSOption",
      metadata: { name: "default", namespace },
      spec: {
        minVersion: "VersionTLS12",
        sniStrict: true,
        cipherSuites: [
          "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
        ],
      },
    },
  };
}

/** Certificates, middlewares and routes, each in the namespace of what it leads to: nothing refers across namespaces. */
export function routeObjects(context: Context): ObjectPlan[] {
  const routes = routesOf(context);
  return [
    ...middlewareObjects(context, namespacesOf(context)),
    ...routes.flatMap((route) => [
      {
        id: `certificate-${route.name}`,
        claimedBy: route.claimedBy,
        from: route.from,
        manifest: certificate(context, route, hostsOfRoute(route)),
      },
      ...transport(context, route),
      ingressRoute(context, route),
    ]),
  ];
}

/** Where its routes lead, and so where it has objects. */
export const namespacesOf = (context: Context): readonly string[] =>
  unique(routesOf(context).map((route) => route.namespace));

export const routesOf = ({ claimed, args }: Context): readonly Route[] =>
  claimed(capability(args.exposure)).map(({ id, ask, by, from }) => ({
    ...ask,
    name: id,
    namespace: by.namespace,
    claimedBy: by.instance,
    from,
  }));

export function certificate(
  { args, needs }: Context,
  route: Pick<Route, "name" | "namespace">,
  hosts: readonly string[],
): Manifest {
  const { publicIssuer, internalIssuer } = needs.get("certificates");
  // `check` refuses a public instance without a public issuer; the fallback keeps the rest of the preview whole.
  const issuer = args.exposure === "public" ? (publicIssuer ?? internalIssuer) : internalIssuer;
  return {
    apiVersion: "cert-manager.io/v1",
    kind: "Certificate",
    metadata: { name: route.name, namespace: route.namespace },
    spec: {
      secretName: tlsSecret(route),
      dnsNames: [...hosts],
      issuerRef: { name: issuer, kind: "ClusterIssuer", group: "cert-manager.io" },
      privateKey: { algorithm: "ECDSA", size: 256, rotationPolicy: "Always" },
    },
  };
}

export const tlsSecret = (route: Pick<Route, "name">): string => `${route.name}-tls`;

/** How an https backend is verified. Without `verify` it has to have a certificate that public CAs signed. */
function transport(context: Context, route: Route): ObjectPlan[] {
  const { verify } = route.backend;
  if (verify === undefined) return [];
  return [
    {
      id: `transport-${route.name}`,
      claimedBy: route.claimedBy,
      after: [installed(context)],
      from: route.from,
      manifest: {
        apiVersion,
        kind: "ServersTransport",
        metadata: inClass(context, route.name, route.namespace),
        spec: { serverName: verify.serverName, rootCAs: [{ secret: verify.caSecret }] },
      },
    },
  ];
}

function ingressRoute(context: Context, route: Route): ObjectPlan {
  const { service, port, scheme, verify, sticky } = route.backend;
  const affinity = sticky === true ? { sticky: { cookie: { secure: true, httpOnly: true } } } : {};
  return {
    id: `route-${route.name}`,
    claimedBy: route.claimedBy,
    after: [installed(context), ...chainOf(context, route).map(({ suffix }) => `object/${route.namespace}-${suffix}`)],
    from: route.from,
    manifest: {
      apiVersion,
      kind: "IngressRoute",
      metadata: inClass(context, route.name, route.namespace),
      spec: {
        entryPoints: ["websecure"],
        routes: [
          {
            kind: "Rule",
            match: hostsOfRoute(route)
              .map((host) => `Host(\`${host}\`)`)
              .join(" || "),
            middlewares: chainOf(context, route).map(({ suffix }) => ({ name: `${context.instance}-${suffix}` })),
            services: [
              {
                name: service,
                port,
                scheme,
                ...affinity,
                ...(verify === undefined ? {} : { serversTransport: route.name }),
              },
            ],
          },
        ],
        tls: { secretName: tlsSecret(route) },
      },
    },
  };
}
