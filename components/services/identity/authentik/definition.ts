import { below, defineService, wholeNamespace, type Claim, type ClaimContext, type Generated } from "@isthmus/core";
import { alerts } from "./alerts.ts";
import { grantLogin } from "./applications.ts";
import { chartNotes } from "./chart-notes.ts";
import { clientSecret, withSecret } from "./clients.ts";
import { authentikObjects } from "./objects.ts";
import { checkNames } from "./login-names.ts";
import { firstPassword } from "./people.ts";
import { authentikRelease } from "./release.ts";
import { authentikNames, databaseOf, otherNames, schema, type Args, type Context } from "./schema.ts";
import { workloads } from "./workloads.ts";

/** One login for the applications of a site, by OpenID Connect. Facts: https://docs.goauthentik.io */
export const authentik = defineService<Args>({
  name: "authentik",
  summary: "Authentik logs people in to the applications of a site, with one account each.",
  priority: "high",
  schema,
  requires: () => ["certificates"],
  claims,
  provides: ["identity"],
  check: checkNames,
  offers: ({ args, needs }) => ({
    identity: args.exposure === "private" ? { ca: needs.get("certificates").ca } : {},
  }),
  grants: (context) => ({ identity: (login) => grantLogin(context, login) }),
  footprint: (context) => ({ workloads: workloads(context), podSecurity: "restricted" }),
  generates,
  alerts: () => alerts,
  chartNotes,
  watched: wholeNamespace,
  charts: (context) => [authentikRelease(context)],
  objects: authentikObjects,
  afterwards,
});

function claims({ instance, args, from }: ClaimContext<Args>): Claim[] {
  const { server } = authentikNames(instance);
  const backend = { service: server, port: 80, scheme: "http" } as const;
  return [
    {
      capability: "postgres",
      id: databaseOf({ instance }),
      ask: { database: instance.replaceAll("-", "_"), extensions: [] },
      from,
    },
    {
      capability: `ingress/${args.exposure}`,
      id: server,
      ask: { host: args.hostName, hasLogin: true, backend },
      from: below(from, "hostName"),
    },
    ...otherNames(args).map(([host, { exposure }]) => ({
      capability: `ingress/${exposure}` as const,
      id: `${server}-${host.replaceAll(".", "-")}`,
      ask: { host, hasLogin: true, backend },
      from: below(from, "guards", host),
    })),
  ];
}

function generates(context: Context): Generated[] {
  const names = authentikNames(context.instance);
  const password = (name: string, length: number): Generated => ({ name, kind: "password", length });
  return [
    password(names.sessions, 60),
    password(names.admin, 32),
    ...withSecret(context).map(({ id }) => password(names.secretOf(id), 64)),
    ...Object.keys(context.args.users).map((user) => password(names.passwordOf(user), 20)),
  ];
}

function afterwards(context: Context): string[] {
  const { instance, namespace, args } = context;
  const names = authentikNames(instance);
  const read = (secret: string, key: string): string =>
    `kubectl -n ${namespace} get secret ${secret} -o jsonpath='{.data.${key}}' | base64 -d`;
  const [someone] = Object.keys(args.users);
  return [
    `Authentik: https://${args.hostName}, user akadmin, password: ${read(names.settings, "AUTHENTIK_BOOTSTRAP_PASSWORD")}`,
    ...(someone === undefined ? [] : [`first password of ${someone}: ${read(names.keys, firstPassword(someone))}`]),
    ...withSecret(context)
      .filter(({ id }) => Object.hasOwn(args.applications, id))
      .map((client) => `secret of the client ${client.id}: ${read(names.keys, clientSecret(client))}`),
  ];
}
