import { defineService, unique, type StatedPermissions } from "@isthmus/core";
import { alerts } from "./alerts.ts";
import { solverPolicies } from "./challenges.ts";
import { chartNotes } from "./chart-notes.ts";
import { check } from "./checks.ts";
import { dashboard } from "./dashboard.ts";
import { gatewayObjects } from "./gateway.ts";
import { claims, grants, offers } from "./reach.ts";
import { release, watchesCluster } from "./release.ts";
import { capability, namespacesOf, routeObjects, tlsOptions } from "./routes.ts";
import { traefikSchema, type Context, type TraefikArgs } from "./schema.ts";
import { tunnelObjects, tunnelSteps } from "./tunnel.ts";
import { connectors, proxy } from "./workloads.ts";

/** One way in: for the internet, for the site's own networks, or for the overlay. */
export const traefik = defineService<TraefikArgs>({
  name: "traefik",
  summary: "Traefik serves the names of a site's public or private routes over TLS.",
  priority: "critical",
  schema: traefikSchema,
  requires: ({ gateway }) => (gateway === undefined ? ["certificates"] : ["certificates", "gatewayApi"]),
  claims,
  provides: ["ingress/public", "ingress/private"],
  providing: ({ exposure }) => [capability(exposure)],
  check,
  offers,
  grants,
  alerts: () => alerts,
  footprint: (context) => ({ workloads: [proxy(context), ...connectors(context)], podSecurity: "restricted" }),
  privileges: (context) => ({ permissions: permissions(context) }),
  dashboard,
  chartNotes,
  charts: (context) => [release(context)],
  objects: (context) => [
    tlsOptions(context),
    ...routeObjects(context),
    ...solverPolicies(context),
    ...gatewayObjects(context),
    ...tunnelObjects(context),
  ],
  afterwards: tunnelSteps,
});

/** Certificates and passwords of its routes. */
function permissions(context: Context): StatedPermissions[] {
  const { instance, namespace, args } = context;
  const of = (where: string, why: string): StatedPermissions => ({
    subject: instance,
    in: where,
    may: ["read Secrets"],
    why,
  });
  if (watchesCluster(args)) return [of("cluster", "an Ingress of any namespace names the Secret with its certificate")];
  return unique([namespace, ...namespacesOf(context)]).map((where) =>
    of(where, "routes that lead there name Secrets with certificates and passwords, and it reads no others"),
  );
}
