import { z } from "zod";
import { shapes } from "../shapes.ts";
import { defineCapability } from "./define.ts";

export interface IngressOffer {
  /** The IngressClass, by which an instance knows its own routes. */
  readonly className: string;
  /** Where names of routes lead. */
  readonly addresses: readonly string[];
  /** It is reached at this port of the nodes' overlay addresses only. Absent: at 80 and 443. */
  readonly overlayPort?: number | undefined;
  /** It has no address: names are proxied CNAME records of this one, at Cloudflare. */
  readonly tunnel?: string | undefined;
  /** What every HTTPS request passes, whatever its route says, as Traefik names it. Default: nothing. */
  readonly middlewares?: readonly string[] | undefined;
}

const port = z.union([
  z.int().min(1).max(65_535),
  z.string().regex(/^[a-z0-9]([-a-z0-9]{0,13}[a-z0-9])?$/, "a port's number or name"),
]);

const claim = z.strictObject({
  host: shapes.hostName.describe("The name under which people reach it, such as photos.home.arpa."),
  aliases: z
    .array(shapes.hostName)
    .min(1)
    .optional()
    .describe("Further names that lead to the same, on the same certificate. Default: none."),
  hasLogin: z
    .boolean()
    .describe(
      "Whether the application asks who is there. Where not, its ingress has to, or whoever reaches it may do everything.",
    ),
  backend: z
    .strictObject({
      service: shapes.name.describe("The Service that it leads to, in the namespace of the service that claims it."),
      port: port.describe("The Service's port, by number or name."),
      scheme: z.enum(["http", "https"]).default("http").describe("How the Service is spoken to. Default: http."),
      sticky: z
        .boolean()
        .optional()
        .describe(
          "Whether a cookie keeps each browser with one pod, for sessions that pods do not share. Default: false.",
        ),
      verify: z
        .strictObject({
          serverName: shapes.hostName.describe("The name that its certificate has to have."),
          caSecret: shapes.name.describe("The Secret that holds the CA of its certificate under ca.crt."),
        })
        .optional()
        .describe("With https: how its certificate is checked. Default: by the public CAs."),
    })
    .describe("What it leads to."),
});

export const routeNames = claim.pick({ host: true, aliases: true });

/** A name under which people or machines reach a service through an ingress. */
type RouteClaim = z.output<typeof claim>;

/** All names of a route, the one that it is called by first. */
export const hostsOfRoute = ({ host, aliases = [] }: Pick<RouteClaim, "host" | "aliases">): readonly string[] => [
  host,
  ...aliases,
];

interface RouteGrant {
  readonly url: string;
}

const example = {
  claim: {
    host: "grafana.site-a.home.arpa",
    hasLogin: true,
    backend: { service: "grafana", port: 80, scheme: "http" },
  } satisfies RouteClaim as RouteClaim,
  grant: { url: "https://grafana.site-a.home.arpa" } satisfies RouteGrant as RouteGrant,
};

const offer = (className: string, address: string): IngressOffer => ({ className, addresses: [address] });
const entries = ({ url }: RouteGrant) => ({ type: "http", uri: url });

/** Names that the internet reaches. */
export const publicIngress = defineCapability({
  name: "ingress/public",
  summary: "names that the internet reaches",
  claim,
  entries,
  example: { ...example, offer: offer("traefik-public", "10.0.20.200") },
});

/** Names that the site's own networks reach. */
export const privateIngress = defineCapability({
  name: "ingress/private",
  summary: "names that the site's own networks reach",
  claim,
  entries,
  example: { ...example, offer: offer("traefik-private", "10.0.20.210") },
});
