import { below, defineService, servingCertificate, together, type Workload } from "@isthmus/core";
import { alerts } from "./alerts.ts";
import { dashboard } from "./dashboard.ts";
import { exporter, labelsOf, serverObjects, tlsName } from "./pods.ts";
import { schema, type Args, type Context } from "./schema.ts";
import { checkUsers, grantUser, passwords, usersSecret } from "./users.ts";

/** A cache for several applications, each with a user that sees its own databases alone. It keeps nothing. */
export const valkey = defineService<Args>({
  name: "valkey",
  summary: "Valkey is a cache that speaks Redis' protocol, with a user for each application.",
  priority: "critical",
  schema,
  requires: ({ tls }) => (tls ? ["certificates"] : []),
  provides: ["cache"],
  check: checkUsers,
  grants: (context) => ({ cache: (claim) => grantUser(context, claim) }),
  generates: (context) => passwords(context).map((name) => ({ name, kind: "password", length: 32 })),
  footprint: (context) => ({ workloads: [server(context)], podSecurity: "restricted" }),
  alerts: () => alerts,
  dashboard,
  charts: () => [],
  objects: (context) => [
    ...(context.args.tls ? [certificate(context)] : []),
    usersSecret(context),
    ...serverObjects(context),
  ],
});

const certificate = (context: Context) =>
  servingCertificate(context, {
    name: tlsName(context.instance),
    servers: [{ service: context.instance, namespace: context.namespace }],
    dnsNames: [],
    ipAddresses: [],
  });

function server({ instance, args, site, from }: Context): Workload {
  const main = { memory: args.memory, cpu: "20m" } as const;
  return {
    name: "server",
    controller: "Deployment",
    members: { perSite: { [site.name]: 1 } },
    selector: labelsOf(instance),
    requests: together(main, exporter.requests),
    sizedBy: [below(from, "memory")],
    limits: { memory: together(main, { ...exporter.limits, cpu: "0" }).memory },
    architectures: ["amd64", "arm64"],
    uses: args.tls ? [{ capability: "certificates", to: ["start"] }] : [],
    reads: { kind: "any" },
    writes: { kind: "any" },
    // It begins empty.
    restarts: { by: "itself", within: "1m" },
    runsOn: { required: [], preferred: [], tolerations: [], spread: [] },
    reaches: [],
    admits: [
      { port: 6379, from: ["cache"] },
      { port: 9121, from: ["metrics"] },
    ],
  };
}
