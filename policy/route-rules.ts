import { isUnknown } from "@isthmus/core";
import { listAt, recordAt, textAt } from "./resource.ts";
import {
  defineRule,
  notApplicable,
  notSeen,
  pass,
  unknown,
  type Outcome,
  type Rule,
  type RuleContext,
  type RuleDefinition,
} from "./rule.ts";
import { isPublic, sourceOfWay } from "./subjects/exposure.ts";
import { encryptionOf } from "./subjects/protection.ts";
import { hasRoutes, routesOf, type Route } from "./subjects/routes.ts";
import { firstUnknown } from "./walk.ts";

type OfRoutes<Settings> = Omit<RuleDefinition<Settings>, "scope" | "objectsOnly" | "applies" | "check"> & {
  readonly check: (route: Route, context: RuleContext<Settings>) => readonly Outcome[];
};

/** A rule about each route through an ingress, in whichever form it is written. */
export function routeRule<Settings = unknown>({ check, ...facts }: OfRoutes<Settings>): Rule {
  return defineRule<Settings>({
    ...facts,
    scope: "stack",
    objectsOnly: true,
    applies: hasRoutes,
    check: (resource, context) => {
      const { metadata, spec } = resource.props;
      const open = Object.entries({ metadata, spec, "spec.tls": recordAt(spec)["tls"] }).find(([, one]) =>
        isUnknown(one),
      );
      if (open !== undefined) return [unknown(open[0])];
      const routes = routesOf(resource, context.stack);
      if (routes.length === 0) return [withoutRoutes(spec)];
      return routes.flatMap((route) => judged(check(route, context), route, context));
    },
  });
}

function withoutRoutes(spec: unknown): Outcome {
  const open = firstUnknown("spec", spec);
  return open === undefined ? notApplicable("it has no routes") : unknown(open);
}

/** The same about those that the internet reaches, and that lead somewhere. */
export function publicRouteRule<Settings = unknown>({ check, ...facts }: OfRoutes<Settings>): Rule {
  return routeRule<Settings>({
    ...facts,
    check: (route, context) => {
      const { stack } = context;
      const isOpen = isPublic(route, stack);
      if (isOpen === undefined)
        return [notSeen(`${whoServes(route)}: if it does, name it in \`publicClasses\` of whole-pack`)];
      if (!isOpen) return [notApplicable("the internet does not reach it")];
      return leadsNowhere(route) || encryptionOf(route, stack) === "redirected"
        ? [notApplicable("Traefik answers it by itself")]
        : check(route, context);
    },
  });
}

const whoServes = ({ className }: Route): string =>
  `nobody says whether the internet reaches ${className === undefined ? "its ingress" : `the ingress class ${className}`}`;

const leadsNowhere = ({ spec }: Route): boolean => {
  const services = listAt(spec, "services");
  return services.length > 0 && services.every((service) => textAt(service, "name") === "noop@internal");
};

/** Where something about a route is not known yet, it may still turn out well. */
function judged(found: readonly Outcome[], route: Route, { stack }: RuleContext<unknown>): readonly Outcome[] {
  if (found.length === 0) return [pass];
  const { tls, parentRefs } = recordAt(route.object.props, "spec");
  const open =
    firstUnknown(route.at, route.spec) ??
    firstUnknown("spec.tls", tls) ??
    firstUnknown("spec.parentRefs", parentRefs) ??
    route.open;
  if (open !== undefined && found.some(({ kind }) => kind !== "pass")) return [unknown(open)];
  return found.map((outcome) =>
    outcome.kind === "fail" ? { part: route.part, from: sourceOfWay(route, stack), ...outcome } : outcome,
  );
}
