import { recordAt, serviceType, textAt, textsAt, type PolicyResource } from "../resource.ts";
import type { StackView } from "../stack-view.ts";
import { entryPointsFor, type EntryPoint } from "./entry-points.ts";
import { nothing, protectionBy, together, type Protection } from "./middlewares.ts";
import type { Route } from "./routes.ts";

/** What a request of a route passes before it reaches anything: its own middlewares, and those of the ports that it comes by. */
export function protectionOf(route: Route, stack: StackView): Protection {
  const ports = entryPointsOf(route, stack);
  const ofPorts = ports.map(({ middlewares }) => protectionBy(middlewares, stack));
  const always: Protection = {
    ...ofPorts.reduce(together, nothing),
    rateLimit: ofPorts.length > 0 && ofPorts.every((one) => one.rateLimit),
    authentication: ofPorts.length > 0 && ofPorts.every((one) => one.authentication),
  };
  const guarded = namedEntryPoints(route).every((name) => name === "websecure");
  const middlewares = [...(guarded ? offeredMiddlewares(route, stack) : []), ...route.middlewares];
  return [protectionBy(middlewares, stack), always, byAnnotations(route.object)].reduce(together, nothing);
}

/** Those that an ingress of ours has at its HTTPS entry point: the arguments of its pods are inside a chart. */
const offeredMiddlewares = ({ className, isBare }: Route, stack: StackView): readonly string[] =>
  stack
    .ofType(serviceType)
    .flatMap(({ props }) => Object.values(recordAt(props, "offers")))
    .filter((offer) => !isBare && textAt(offer, "className") === className)
    .flatMap((offer) => textsAt(offer, "middlewares"));

/** Of Ingress NGINX: https://kubernetes.github.io/ingress-nginx/user-guide/nginx-configuration/annotations/ */
function byAnnotations({ props }: PolicyResource): Protection {
  const annotations = recordAt(props, "metadata", "annotations");
  const says = (...names: readonly string[]): boolean =>
    names.some((name) => !["", "0"].includes(textAt(annotations, `nginx.ingress.kubernetes.io/${name}`) ?? ""));
  return {
    ...nothing,
    authentication: says("auth-url", "auth-secret", "auth-tls-secret"),
    rateLimit: says("limit-rps", "limit-rpm", "limit-connections"),
  };
}

/** The ports of Traefik by which a route is reached. */
const entryPointsOf = (route: Route, stack: StackView): readonly EntryPoint[] =>
  entryPointsFor({ className: route.className, names: namedEntryPoints(route) }, stack);

function namedEntryPoints({ object }: Route): readonly string[] {
  const annotation = "traefik.ingress.kubernetes.io/router.entrypoints";
  const named = textAt(object.props, "metadata", "annotations", annotation)?.split(",") ?? [];
  const listed = textsAt(object.props, "spec", "entryPoints");
  return [...listed, ...named.map((name) => name.trim())];
}

/** `redirected`: nothing is served there, as whoever comes is sent on to HTTPS. */
export type Encryption = "tls" | "redirected" | "none";

/** How a route is spoken to. */
export function encryptionOf(route: Route, stack: StackView): Encryption {
  const { object, hosts, listensOverTls = false } = route;
  if (listensOverTls) return "tls";
  const { tls } = recordAt(object.props, "spec");
  if (Array.isArray(tls) ? coversAll(tls, hosts) : tls !== undefined && tls !== null) return "tls";
  const annotation = "traefik.ingress.kubernetes.io/router.tls";
  if (textAt(object.props, "metadata", "annotations", annotation) === "true") return "tls";
  const ports = entryPointsOf(route, stack);
  const open = ports.filter(({ redirects }) => !redirects);
  if (open.length > 0 && open.every((port) => port.tls)) return "tls";
  const redirected = (ports.length > 0 && open.length === 0) || protectionOf(route, stack).redirects;
  return redirected ? "redirected" : "none";
}

/** An entry without hosts is for all of them. */
function coversAll(tls: readonly unknown[], hosts: Route["hosts"]): boolean {
  const named = tls.map((entry) => textsAt(entry, "hosts").map((host) => host.toLowerCase()));
  if (named.some((names) => names.length === 0)) return true;
  return (
    hosts !== "any" && [...hosts].every((host) => named.some((names) => names.some((name) => isMeant(name, host))))
  );
}

/** `*.example.org` is for names with one part before it. */
const isMeant = (name: string, host: string): boolean =>
  name === host || (name.startsWith("*.") && host.replace(/^[^.]+/, "*") === name);
