import { revealed } from "@isthmus/core";
import {
  kubernetesKind,
  listAt,
  namespaceOf,
  recordAt,
  recordsAt,
  subject,
  textAt,
  type PolicyResource,
} from "../resource.ts";
import type { StackView } from "../stack-view.ts";
import { firstUnknown } from "../walk.ts";
import type { Way } from "./exposure.ts";
import { hostsOfRule, parseTraefikRule, type Hosts } from "./traefik-rule.ts";

/** A way through an ingress to what is behind it. */
export interface Route extends Way {
  /** As messages name it: `IngressRoute web/shop (shop.example.org)`. */
  readonly what: string;
  /** As exceptions name it: its hosts, or where it stands. */
  readonly part: string;
  /** Where it stands: `spec.routes[0]`. */
  readonly at: string;
  readonly spec: unknown;
  /** `web/rate-limit`, or as Traefik names those of other providers: `web-rate-limit@kubernetescrd`. */
  readonly middlewares: readonly string[];
  /** The Secrets that hold its certificates, as `namespace/name`. */
  readonly certificates: readonly string[];
  /** Bare TCP or UDP: nobody reads there who somebody is. */
  readonly isBare: boolean;
  /** All listeners of its only Gateway speak TLS. */
  readonly listensOverTls?: boolean;
  /** What of its Gateway only the deployment will know. */
  readonly open?: string | undefined;
  readonly object: PolicyResource;
}

type Reader = (object: PolicyResource, stack: StackView) => readonly Route[];

const readers: Readonly<Record<string, Reader>> = {
  Ingress: ingressRoutes,
  IngressRoute: traefikRoutes,
  IngressRouteTCP: traefikRoutes,
  IngressRouteUDP: traefikRoutes,
  HTTPRoute: gatewayRoutes,
  GRPCRoute: gatewayRoutes,
  TLSRoute: gatewayRoutes,
  TCPRoute: gatewayRoutes,
  UDPRoute: gatewayRoutes,
};

const readerOf = (object: PolicyResource): Reader | undefined => {
  const kind = kubernetesKind(object) ?? "";
  return Object.hasOwn(readers, kind) ? readers[kind] : undefined;
};

export const hasRoutes = (object: PolicyResource): boolean => readerOf(object) !== undefined;

/** The routes that an object describes, in the forms of Ingress, Traefik and Gateway API. */
export const routesOf: Reader = (object, stack) => readerOf(object)?.(object, stack) ?? [];

type Parts = Pick<
  Route,
  "at" | "spec" | "hosts" | "className" | "backends" | "middlewares" | "certificates" | "listensOverTls" | "open"
> & {
  readonly isBare?: boolean;
};

function routeOf(object: PolicyResource, { isBare = false, ...parts }: Parts): Route {
  const { hosts, at } = parts;
  const part = hosts === "any" || hosts.size === 0 ? at : [...hosts].join(", ");
  return { ...parts, isBare, object, part, what: `${subject(object)} (${part})` };
}

/** https://doc.traefik.io/traefik/reference/routing-configuration/kubernetes/crd/http/ingressroute/ */
function traefikRoutes(object: PolicyResource): readonly Route[] {
  const namespace = namespaceOf(object);
  const named = (one: unknown): string => {
    const name = textAt(one, "name") ?? "";
    return name.includes("@") ? name : `${textAt(one, "namespace") ?? namespace}/${name}`;
  };
  const secret = textAt(object.props, "spec", "tls", "secretName");
  const certificates = secret === undefined ? [] : [`${namespace}/${secret}`];
  return listAt(object.props, "spec", "routes").map((route, index) => {
    const rule = parseTraefikRule(textAt(route, "match") ?? "");
    return routeOf(object, {
      at: `spec.routes[${index}]`,
      spec: revealed(route),
      className: classOf(object),
      hosts: rule === undefined ? "any" : hostsOfRule(rule),
      backends: recordsAt(route, "services").map(named),
      middlewares: recordsAt(route, "middlewares").map(named),
      certificates,
      isBare: kubernetesKind(object) !== "IngressRoute",
    });
  });
}

/** https://kubernetes.io/docs/concepts/services-networking/ingress/ */
function ingressRoutes(object: PolicyResource): readonly Route[] {
  const { spec, metadata } = object.props;
  const names = textAt(metadata, "annotations", "traefik.ingress.kubernetes.io/router.middlewares") ?? "";
  const middlewares = names.split(",").flatMap((name) => (name.trim() === "" ? [] : [name.trim()]));
  const leadingTo = (backends: readonly unknown[]): readonly string[] =>
    backends.map((backend) => `${namespaceOf(object)}/${textAt(backend, "service", "name") ?? ""}`);
  const certificates = recordsAt(spec, "tls").flatMap(({ secretName }) =>
    typeof secretName === "string" ? [`${namespaceOf(object)}/${secretName}`] : [],
  );
  const common = { className: classOf(object), middlewares, certificates };
  const { defaultBackend } = recordAt(spec);
  return [
    ...listAt(spec, "rules").map((rule, index) =>
      routeOf(object, {
        ...common,
        at: `spec.rules[${index}]`,
        spec: revealed(rule),
        hosts: hostsNamed([textAt(rule, "host")]),
        backends: leadingTo(recordsAt(rule, "http", "paths").map(({ backend }) => backend)),
      }),
    ),
    ...(defaultBackend === undefined
      ? []
      : [
          routeOf(object, {
            ...common,
            at: "spec.defaultBackend",
            spec: revealed(defaultBackend),
            hosts: "any" as const,
            backends: leadingTo([defaultBackend]),
          }),
        ]),
  ];
}

/** https://gateway-api.sigs.k8s.io/reference/spec/ */
function gatewayRoutes(object: PolicyResource, stack: StackView): readonly Route[] {
  const { spec } = object.props;
  const namespace = namespaceOf(object);
  const [parent, ...others] = recordsAt(spec, "parentRefs");
  const gateway = stack
    .ofKind("Gateway")
    .find(
      (one) =>
        textAt(one.props, "metadata", "name") === textAt(parent, "name") &&
        namespaceOf(one) === (textAt(parent, "namespace") ?? namespace),
    );
  const listeners = recordsAt(gateway?.props, "spec", "listeners");
  const certificates = listeners
    .flatMap((listener) => recordsAt(listener, "tls", "certificateRefs"))
    .map(
      (one) => `${textAt(one, "namespace") ?? textAt(parent, "namespace") ?? namespace}/${textAt(one, "name") ?? ""}`,
    );
  return listAt(spec, "rules").map((rule, index) =>
    routeOf(object, {
      at: `spec.rules[${index}]`,
      spec: revealed(rule),
      className: textAt(gateway?.props, "spec", "gatewayClassName"),
      hosts: hostsNamed(listAt(spec, "hostnames")),
      backends: recordsAt(rule, "backendRefs").map(
        (backend) => `${textAt(backend, "namespace") ?? namespace}/${textAt(backend, "name") ?? ""}`,
      ),
      middlewares: recordsAt(rule, "filters")
        .filter((filter) => textAt(filter, "extensionRef", "kind") === "Middleware")
        .map((filter) => `${namespace}/${textAt(filter, "extensionRef", "name") ?? ""}`),
      certificates,
      open: gateway && firstUnknown(`${subject(gateway)}: spec`, gateway.props["spec"]),
      listensOverTls:
        others.length === 0 && listeners.length > 0 && listeners.every(({ protocol }) => protocol === "HTTPS"),
      isBare: !["HTTPRoute", "GRPCRoute"].includes(kubernetesKind(object) ?? ""),
    }),
  );
}

/** The ingress class that an object names, or `undefined`. */
function classOf({ props }: PolicyResource): string | undefined {
  const named =
    textAt(props, "spec", "ingressClassName") ??
    textAt(props, "metadata", "annotations", "kubernetes.io/ingress.class");
  return named === "" ? undefined : named;
}

/** Without a name, or with one that begins with `*.`, it answers to others, too. */
function hostsNamed(names: readonly unknown[]): Hosts {
  const exact = names.filter((name) => typeof name === "string").filter((name) => name !== "" && !name.includes("*"));
  return names.length === 0 || exact.length < names.length ? "any" : new Set(exact.map((name) => name.toLowerCase()));
}
