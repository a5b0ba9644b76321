import {
  below,
  type Claim,
  type ClaimContext,
  type Grants,
  type OfferOf,
  type Offers,
  type Values,
} from "@isthmus/core";
import { entryMiddlewares } from "./middlewares.ts";
import { classOf } from "./names.ts";
import { capability } from "./routes.ts";
import { guardsUnclaimed, type Context, type TraefikArgs } from "./schema.ts";

/** Clients reach an instance in one of three ways: at an address of the load balancer, at a node port on the overlay, or through a tunnel. */
export function claims({ instance: id, args, site, from }: ClaimContext<TraefikArgs>): Claim[] {
  const { pool, address, overlay, tunnel } = args;
  if (tunnel !== undefined) return [];
  if (overlay === undefined)
    return [{ capability: "loadBalancer", id, ask: { pool, address }, from: below(from, "address") }];
  const ask = { network: "overlay", port: overlay.port, hostName: `${id}.${site.domain}` } as const;
  return [{ capability: "nodePort", id, ask, from: below(from, "overlay", "port") }];
}

export const isBalanced = ({ overlay, tunnel }: TraefikArgs): boolean => (overlay ?? tunnel) === undefined;

export const offers = (context: Context): Offers => ({
  [capability(context.args.exposure)]: {
    className: classOf(context),
    ...reachedAt(context),
    ...(guardsUnclaimed(context.args) ? { middlewares: entryMiddlewares(context) } : {}),
  },
});

function reachedAt({
  instance,
  args: { overlay, tunnel },
  needs,
}: Context): Omit<OfferOf<"ingress/public">, "className"> {
  if (tunnel !== undefined) return { addresses: [], tunnel: `${tunnel.id}.cfargotunnel.com` };
  if (overlay === undefined) return { addresses: needs.granted("loadBalancer", instance).addresses };
  return { addresses: needs.granted("nodePort", instance).addresses, overlayPort: overlay.port };
}

export function grants({ args: { overlay } }: Context): Grants {
  const port = overlay === undefined ? "" : `:${overlay.port}`;
  const toUrl = ({ ask }: { readonly ask: { readonly host: string } }) => ({ url: `https://${ask.host}${port}` });
  return { "ingress/public": toUrl, "ingress/private": toUrl };
}

/** The chart's `service`. */
export function serviceValues({ instance, args, needs }: Context): Values {
  if (args.tunnel !== undefined) return { spec: { type: "ClusterIP" } };
  if (args.overlay !== undefined) return { spec: { type: "NodePort" } };
  return {
    annotations: needs.granted("loadBalancer", instance).annotations,
    // Local keeps clients' addresses, which rate limits, allow-lists and logs go by; Cluster would show a node's.
    // Its price: only nodes with a ready pod announce the address, and one pod carries all traffic. By ARP all of it
    // enters through one node in any case; replicas on other nodes are what takes over.
    spec: { type: "LoadBalancer", externalTrafficPolicy: "Local" },
  };
}
