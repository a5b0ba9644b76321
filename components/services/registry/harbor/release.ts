import { passwordMarks, type ReleasePlan, type Values } from "@isthmus/core";
import { charts } from "../pins.ts";
import { certificates } from "./certificates.ts";
import { bucketSecret, connectionsSecret, environmentFrom, grantsOf } from "./connections.ts";
import { keysKnownToAll, registryUser } from "./keys.ts";
import { loginEnvironment, loginMarks, loginSecret, usualSettings } from "./login.ts";
import { secretsOf } from "./names.ts";
import type { Context } from "./schema.ts";
import { trivyEnvironment } from "./trivy.ts";
import { controller, places } from "./workloads.ts";

const measured = { "prometheus.io/scrape": "true", "prometheus.io/port": "8001" };

/** What the chart calls external is what it does not run itself: all that is kept is at other services. */
export function harborRelease(context: Context): ReleasePlan {
  const { instance, namespace, args } = context;
  const { keys, tls, tokens, authorities } = secretsOf(context);
  const environment = environmentFrom(context);
  const secretName = tls;
  // Of several one stays where nodes are drained.
  const several = args.members > 1 ? { podDisruptionBudget: { enabled: true } } : {};
  const granted = passwordMarks([connectionsSecret(context), bucketSecret(context)]);
  const server = { podAnnotations: { ...keysKnownToAll(context), ...granted }, ...several };
  return {
    name: instance,
    namespace,
    chart: charts.harbor,
    timeout: "15m",
    after: [
      "keys",
      "connections",
      "bucket",
      "authorities",
      ...[...loginSecret(context), ...certificates(context)].map(({ id }) => id),
    ].map((id) => `object/${id}`),
    values: {
      fullnameOverride: instance,
      externalURL: `https://${args.hostName}`,
      expose: {
        type: "clusterIP",
        clusterIP: { name: instance },
        tls: { enabled: true, certSource: "secret", secret: { secretName } },
      },
      internalTLS: {
        enabled: true,
        certSource: "secret",
        ...{ core: { secretName }, jobservice: { secretName }, registry: { secretName }, portal: { secretName } },
      },
      // A node may have no IPv6 at all, and nginx would not start there.
      ipFamily: { ipv6: { enabled: false } },
      caBundleSecretName: authorities,
      caSecretName: authorities,
      existingSecretAdminPassword: keys,
      existingSecretSecretKey: keys,
      ...storedElsewhere(context),
      core: {
        ...server,
        existingSecret: keys,
        existingXsrfSecret: keys,
        secretName: tokens,
        podAnnotations: { ...server.podAnnotations, ...loginMarks(context) },
        configureUserSettings: JSON.stringify(usualSettings),
        extraEnvVars: [...environment.core, ...trivyEnvironment(context), ...loginEnvironment(context)],
      },
      jobservice: {
        ...server,
        existingSecret: keys,
        podAnnotations: { ...server.podAnnotations, ...measured },
        // No volume: what jobs say stands in the database.
        jobLoggers: ["database"],
        extraEnvVars: environment.jobservice,
      },
      registry: {
        ...server,
        existingSecret: keys,
        credentials: { username: registryUser, existingSecret: keys },
        registry: { extraEnvVars: environment.registry },
        controller: { resources: controller },
      },
      portal: several,
      nginx: several,
      metrics: { enabled: true },
      exporter: {
        podAnnotations: { ...measured, ...granted },
        extraEnvVars: environment.exporter,
      },
      // Ours: trivy.ts.
      trivy: { enabled: false },
    },
    pods: places,
  };
}

function storedElsewhere(context: Context): Values {
  const { database, cache, bucket } = grantsOf(context);
  const { connections, bucket: existingSecret } = secretsOf(context);
  return {
    database: {
      type: "external",
      external: {
        host: database.host,
        port: String(database.port),
        username: database.user,
        coreDatabase: database.database,
        existingSecret: connections,
        sslmode: database.tls ? "verify-full" : "disable",
      },
      // Of each pod. A PostgreSQL server takes 100 from all who use it, unless it is told otherwise.
      maxIdleConns: 5,
      maxOpenConns: 20,
    },
    redis: {
      type: "external",
      external: {
        addr: `${cache.host}:${cache.port}`,
        username: cache.user ?? "",
        tlsOptions: { enable: cache.tls },
      },
    },
    persistence: {
      imageChartStorage: {
        type: "s3",
        // Nodes would be sent to the store itself, which they need not reach.
        disableredirect: true,
        s3: { existingSecret, region: bucket.region, bucket: bucket.bucket, regionendpoint: bucket.endpoint },
      },
    },
  };
}
