import { below, defineService, fullName, type Claim, type ClaimContext } from "@isthmus/core";
import { alerts } from "./alerts.ts";
import { dashboard } from "./dashboard.ts";
import { certificates } from "./certificates.ts";
import { authoritiesSecret, bucketSecret, connectionsSecret, databasesInCache } from "./connections.ts";
import { generatedKeys, keysSecret } from "./keys.ts";
import { loginClaims, loginSecret } from "./login.ts";
import { claimed, secretsOf } from "./names.ts";
import { harborRelease } from "./release.ts";
import { expectedOf } from "./quotas.ts";
import { checkSource, replicationClaims, replicationExports, replicationObjects } from "./replication.ts";
import { checkRobots, loginOf, passwordOf, puller, robotPasswords, robotsSecret } from "./robots.ts";
import { schema, type Args, type Context } from "./schema.ts";
import { harborSetUp } from "./set-up.ts";
import { trivyObjects } from "./trivy.ts";
import { workloads } from "./workloads.ts";

/** Images of containers, on a database, a cache and a bucket of other services. Facts: https://goharbor.io/docs/2.12.0 */
export const harbor = defineService<Args>({
  name: "harbor",
  summary: "Harbor is the site's own registry of container images.",
  priority: "high",
  schema,
  requires: () => ["certificates"],
  claims: (context) => [...claims(context), ...loginClaims(context), ...replicationClaims(context)],
  provides: ["registry"],
  check: (context) => [...checkRobots(context), ...checkSource(context)],
  offers: (context) => ({
    registry: {
      host: context.args.hostName,
      login: { user: loginOf(puller), password: passwordOf(context, puller) },
    },
  }),
  generates: (context) => [
    ...generatedKeys(context),
    ...robotPasswords(context).map((name) => ({ name, kind: "password" as const, length: 32 })),
  ],
  footprint: (context) => ({ workloads: workloads(context), podSecurity: "restricted" }),
  alerts: () => alerts,
  dashboard,
  charts: (context) => [harborRelease(context)],
  objects: (context) => [
    keysSecret(context),
    connectionsSecret(context),
    bucketSecret(context),
    robotsSecret(context),
    authoritiesSecret(context),
    ...loginSecret(context),
    ...certificates(context),
    ...replicationObjects(context),
    ...trivyObjects(context),
  ],
  exports: replicationExports,
  setUp: harborSetUp,
  afterwards,
});

function claims({ instance, namespace, args, from }: ClaimContext<Args>): Claim[] {
  const ids = claimed({ instance });
  return [
    {
      capability: `ingress/${args.exposure}`,
      id: ids.route,
      ask: {
        host: args.hostName,
        aliases: args.aliases,
        hasLogin: true,
        backend: {
          service: instance,
          port: 443,
          scheme: "https",
          verify: { serverName: fullName({ service: instance, namespace }), caSecret: secretsOf({ instance }).tls },
        },
      },
      from: below(from, "hostName"),
    },
    {
      capability: "postgres",
      id: ids.database,
      ask: { database: instance.replaceAll("-", "_"), extensions: [] },
      from,
    },
    { capability: "cache", id: ids.cache, ask: { databases: databasesInCache(args.trivy) }, from },
    { capability: "objectStore", id: ids.bucket, ask: { bucket: ids.bucket, ...expectedOf(args) }, from },
  ];
}

function afterwards({ instance, namespace, args }: Context): string[] {
  const password = `kubectl -n ${namespace} get secret ${secretsOf({ instance }).keys} -o jsonpath='{.data.HARBOR_ADMIN_PASSWORD}' | base64 -d`;
  return [`Harbor: https://${args.hostName}, user admin, password: ${password}`];
}
