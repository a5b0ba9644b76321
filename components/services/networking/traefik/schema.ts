import { z } from "zod";
import { onNodesShape, shapes, urlShape, type ServiceContext } from "@isthmus/core";
import { countStated } from "../zones/schema.ts";

const usualReplicas = 2;

const hostWanted = "a host name, or a wildcard such as *.apps.example.com";
const hostOrWildcard = z
  .string()
  .regex(/^(\*\.)?[a-z0-9.-]+$/, { error: hostWanted, abort: true })
  .refine((name) => shapes.hostName.safeParse(name.replace(/^\*\./, "")).success, hostWanted);

export const settings = z.strictObject({
  exposure: z
    .enum(["public", "private"])
    .describe(
      "Which routes it serves: public ones, for the internet (these need a rate limit, and a decision on authentication), or private ones, for the site's own networks.",
    ),
  pool: shapes.name
    .optional()
    .describe("The pool that its address is taken from: a name under pools of the site. Goes with address."),
  address: shapes.address
    .optional()
    .describe(
      "Its IPv4 address, from that pool. DNS names of its routes point here; changing it moves them. Default: the nodes' own addresses, if k3s' ServiceLB is the load balancer.",
    ),
  replicas: z
    .int()
    .min(1)
    .max(10)
    .default(usualReplicas)
    .describe(
      "Pods, 1 to 10. Default: 2. One at a time gets the traffic (layer 2 announces from one node); the others stand by on other nodes and take over within seconds.",
    ),
  rateLimit: z
    .strictObject({
      average: z.int().min(1).describe("Requests per second that each client address may make in the long run."),
      burst: z.int().min(1).describe("Requests that each client address may make at once."),
    })
    .optional()
    .describe(
      "Limit of requests of each client address. Default: for public routes an average of 100 per second with bursts of 200; for private ones no limit.",
    ),
  authentication: z
    .union([
      z.literal("by-backends"),
      z.strictObject({
        users: shapes.secretName.describe(
          "The name of the secret that holds the users as htpasswd writes them (htpasswd -nB <user>), one a line.",
        ),
      }),
      z.strictObject({
        forwardTo: urlShape({
          protocol: /^https?$/,
          error: "a URL such as http://authentik-server.authentik.svc/outpost.goauthentik.io/auth/traefik",
        }).describe(
          "Where Traefik asks about each request to an application without a login of its own: the forward authentication of Authentik, Authelia or another.",
        ),
      }),
    ])
    .optional()
    .describe(
      "Who asks for a password: Traefik (basic authentication), a login service that Traefik forwards to, or by-backends, if each application has a login of its own; a route to one without a login is refused. Required for public; default for private: by-backends.",
    ),
  daemonSet: z
    .boolean()
    .optional()
    .describe("Run one pod on every node without a taint, instead of a number of replicas. Default: false."),
  overlay: z
    .strictObject({ port: onNodesShape.shape.port })
    .optional()
    .describe(
      "Serve private routes on the overlay only, at this port of the nodes, instead of at an address of the site's network. Needs the site's firewall. Default: off.",
    ),
  tunnel: z
    .strictObject({
      id: z.guid().describe("The tunnel's UUID, as printed by cloudflared tunnel create."),
      credentials: shapes.secretName.describe(
        "The name of the secret that holds the JSON file written by that command.",
      ),
    })
    .optional()
    .describe(
      "Serve public routes through a Cloudflare Tunnel instead of at an address, so that no inbound port is needed. Default: off.",
    ),
  plainIngress: z
    .boolean()
    .optional()
    .describe(
      "true: serve Ingress objects of its class from all namespaces, behind its allowed sources, rate limit and basic authentication. false: serve none. Default: a private instance serves them, a public one does not. A private instance with forwardTo must state it.",
    ),
  gateway: z
    .strictObject({
      hosts: z
        .array(hostOrWildcard)
        .min(1)
        .max(64)
        .describe("Names that it has listeners and a certificate for; wildcards are allowed."),
    })
    .optional()
    .describe(
      "A Gateway named after the instance, for routes of all namespaces, behind its allowed sources, rate limit and basic authentication. Needs the service gateway-api. Default: none.",
    ),
  allowedSources: z
    .array(z.union([z.cidrv4(), z.cidrv6()]))
    .min(1)
    .optional()
    .describe("Networks, in CIDR notation, whose clients are allowed. Default: all."),
});

export type TraefikArgs = z.infer<typeof settings>;

/** `bundled`: k3s installs it, and we only configure it. */
export type Context = ServiceContext<TraefikArgs> & { readonly bundled?: true };

export const servesIngress = ({ plainIngress, exposure }: TraefikArgs): boolean =>
  plainIngress ?? exposure === "private";

/** Whether its entry point has to protect routes that nobody claimed: because it was asked to serve them, or does so by default and restricts its clients. */
export function guardsUnclaimed(args: TraefikArgs): boolean {
  const restricts = (args.allowedSources ?? args.rateLimit) !== undefined || typeof args.authentication === "object";
  return args.plainIngress === true || args.gateway !== undefined || (servesIngress(args) && restricts);
}

export const forwardsLogin = ({ authentication }: TraefikArgs): boolean =>
  typeof authentication === "object" && "forwardTo" in authentication;

/** Arguments of one Traefik instance. */
export const traefikSchema = settings
  .refine(
    ({ pool, address, overlay, tunnel }) => countStated([pool ?? address, overlay, tunnel]) <= 1,
    "at most one of address, overlay and tunnel",
  )
  .refine(
    ({ exposure, overlay }) => overlay === undefined || exposure === "private",
    "overlay only with private exposure",
  )
  .refine(({ exposure, tunnel }) => tunnel === undefined || exposure === "public", "tunnel only with public exposure")
  .refine(({ daemonSet, replicas }) => daemonSet !== true || replicas === usualReplicas, "either daemonSet or replicas")
  .refine(
    ({ overlay, allowedSources, rateLimit }) => overlay === undefined || (allowedSources ?? rateLimit) === undefined,
    "overlay without allowedSources and rateLimit: a node port hides the clients' addresses",
  )
  .refine(
    (args) => args.exposure === "private" || !guardsUnclaimed(args) || !forwardsLogin(args),
    "a public instance with forwardTo, or one with plainIngress or gateway: their routes would bypass the login",
  )
  .refine((args) => args.exposure === "public" || !forwardsLogin(args) || args.plainIngress !== undefined, {
    path: ["plainIngress"],
    error: "`false`, or to `true` if Ingress objects may bypass the login: forwardTo applies to claimed routes only",
  });

/** What every client address may ask for where the arguments say nothing. */
export const usualRateLimit = { average: 100, burst: 200 } as const;
