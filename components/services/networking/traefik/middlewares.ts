import { opaqueSecret, secret, unique, type ObjectPlan, type Values } from "@isthmus/core";
import { apiVersion, inClass, installed } from "./names.ts";
import { forwardsLogin, guardsUnclaimed, usualRateLimit, type Context, type TraefikArgs } from "./schema.ts";

interface Middleware {
  /** The last part of its name. */
  readonly suffix: string;
  readonly spec: Values;
}

/** In the order in which a request passes them. */
function chain({ instance, args }: Context): Middleware[] {
  const rateLimit = args.rateLimit ?? (args.exposure === "public" ? usualRateLimit : undefined);
  const { authentication, allowedSources } = args;
  // Behind a tunnel the client is the last address of X-Forwarded-For, which Cloudflare appends; the others can be forged.
  const client = args.tunnel === undefined ? undefined : { ipStrategy: { depth: 1 } };
  return [
    ...(allowedSources === undefined
      ? []
      : [{ suffix: "allowed-sources", spec: { ipAllowList: { sourceRange: allowedSources, ...client } } }]),
    ...(rateLimit === undefined
      ? []
      : [
          {
            suffix: "rate-limit",
            spec: { rateLimit: { ...rateLimit, period: "1s", ...(client && { sourceCriterion: client }) } },
          },
        ]),
    ...(typeof authentication === "object"
      ? [{ suffix: "authentication", spec: asking(authentication, usersSecret(instance)) }]
      : []),
    { suffix: "headers", spec: { headers: securityHeaders } },
  ];
}

/** https://doc.traefik.io/traefik/reference/routing-configuration/http/middlewares/forwardauth/ */
function asking(authentication: Exclude<TraefikArgs["authentication"], string | undefined>, users: string): Values {
  return "users" in authentication
    ? { basicAuth: { secret: users, removeHeader: true } }
    : { forwardAuth: { address: authentication.forwardTo, authResponseHeadersRegex: whoIsThere } };
}

/**
 * By which Authelia, Authentik and OAuth2 Proxy tell the application who is there. Traefik drops what a client sends under
 * these names; it matches them in their canonical case, and some servers read `_` as `-`.
 */
const whoIsThere = "(?i)^(Remote|X[-_]Authentik|X[-_]Auth[-_]Request)[-_]";

/** What a route's requests pass. A login service is a route itself: what has a login of its own is not sent there. */
export function chainOf(context: Context, { hasLogin }: { readonly hasLogin: boolean }): Middleware[] {
  const goesPast = hasLogin && forwardsLogin(context.args);
  return chain(context).filter(({ suffix }) => !goesPast || suffix !== "authentication");
}

const securityHeaders: Values = {
  stsSeconds: 31_536_000,
  contentTypeNosniff: true,
  referrerPolicy: "strict-origin-when-cross-origin",
  customFrameOptionsValue: "SAMEORIGIN",
};

const usersSecret = (instance: string): string => `${instance}-users`;

/** What every HTTPS request passes, whoever wrote its route. Claimed routes keep their own chain, so no change leaves them open for a moment. */
function entryChain(context: Context): Middleware[] {
  const { instance, args } = context;
  const guards = guardsUnclaimed(args) ? chainOf(context, { hasLogin: true }) : [];
  return [
    // Cloudflare sends plain HTTP requests down the tunnel, too.
    ...(args.tunnel === undefined
      ? []
      : [{ suffix: "entry-https", spec: { redirectScheme: { scheme: "https", permanent: true } } }]),
    ...guards.map(({ suffix, spec }) => ({
      suffix: `entry-${suffix}`,
      // The header stays: a claimed route checks it again, and removes it.
      spec: "basicAuth" in spec ? { basicAuth: { secret: usersSecret(instance) } } : spec,
    })),
  ];
}

/** The same as Traefik names them. */
export const entryMiddlewares = (context: Context): readonly string[] =>
  entryChain(context).map(({ suffix }) => `${context.namespace}-${context.instance}-${suffix}@kubernetescrd`);

/** The chain in each namespace with routes, and in its own where Ingress objects may refer to it; and that of the entry point. */
export function middlewareObjects(context: Context, routed: readonly string[]): ObjectPlan[] {
  const namespaces = unique([...routed, ...(guardsUnclaimed(context.args) ? [context.namespace] : [])]);
  return [
    ...namespaces.flatMap((namespace) => [
      ...users(context, namespace),
      ...chain(context).map((one) => middleware(context, namespace, one)),
    ]),
    ...entryChain(context).map((one) => middleware(context, context.namespace, one)),
  ].map((object) => ({ ...object, after: [installed(context)] }));
}

function users({ instance, args: { authentication }, from }: Context, namespace: string): ObjectPlan[] {
  if (typeof authentication !== "object" || !("users" in authentication)) return [];
  const data = { users: secret(authentication.users) };
  return [opaqueSecret({ namespace, from }, { id: `${namespace}-users`, name: usersSecret(instance), data })];
}

const middleware = (context: Context, namespace: string, { suffix, spec }: Middleware): ObjectPlan => ({
  id: `${namespace}-${suffix}`,
  from: context.from,
  manifest: {
    apiVersion,
    kind: "Middleware",
    metadata: inClass(context, `${context.instance}-${suffix}`, namespace),
    spec,
  },
});
