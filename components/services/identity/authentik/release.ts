import { generated, hashOf, isReference, type PodPlaces, type ReleasePlan, type Values } from "@isthmus/core";
import { charts } from "../pins.ts";
import { authentikObjects, blueprint } from "./objects.ts";
import { authentikNames, databaseOf, type Context } from "./schema.ts";
import { metricsPort } from "./workloads.ts";

const authorityFolder = "/etc/authentik/database";

/** Limits of the level `restricted`. Its image writes to its own file system. */
const confined = { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } } as const;

/** No pod asks the API server for anything: outposts of their own, for which the chart has a role, are not used. */
const account = { serviceAccountName: "default", automountServiceAccountToken: false } as const;

/** Since 2025.10 it needs no Redis: https://docs.goauthentik.io/releases/2025.10 */
export function authentikRelease(context: Context): ReleasePlan {
  const { instance, namespace, args } = context;
  const names = authentikNames(instance);
  return {
    name: instance,
    namespace,
    chart: charts.authentik,
    // The first start makes its tables.
    timeout: "15m",
    after: authentikObjects(context).map(({ id }) => `object/${id}`),
    values: {
      authentik: { existingSecret: { secretName: names.settings } },
      serviceAccount: { create: false },
      global: {
        securityContext: {
          runAsNonRoot: true,
          runAsUser: 1000,
          runAsGroup: 1000,
          fsGroup: 1000,
          seccompProfile: { type: "RuntimeDefault" },
        },
        podAnnotations: {
          "prometheus.io/scrape": "true",
          "prometheus.io/port": String(metricsPort),
          ...prints(context),
        },
        ...environment(context),
      },
      blueprints: { configMaps: [names.logins], secrets: [names.keys] },
      server: {
        ...account,
        containerSecurityContext: confined,
        pdb: args.replicas > 1 ? { enabled: true, maxUnavailable: "1" } : { enabled: false },
      },
      worker: {
        ...account,
        containerSecurityContext: confined,
        // It reads the blueprint when it starts, and else once an hour.
        podAnnotations: { "isthmus.dev/logins": hashOf(blueprint(context)).slice(0, 12) },
      },
    },
    pods: { server: placesUnder("server"), worker: placesUnder("worker") },
  };
}

/** The environment of its pods, beside what is secret; the CA of the database's certificate is a file. */
function environment(context: Context): Values {
  const { instance, args, site, needs } = context;
  const { tls, ca } = needs.granted("postgres", databaseOf(context));
  const authority = ca === undefined ? "/etc/ssl/certs/ca-certificates.crt" : `${authorityFolder}/ca.crt`;
  const variables = {
    AUTHENTIK_WEB__BASE_URL: `https://${args.hostName}`,
    // Of whom it believes which address a visitor has, and that the connection is encrypted: the ingress, and itself.
    AUTHENTIK_LISTEN__TRUSTED_PROXY_CIDRS: `127.0.0.0/8,${site.kubernetes.podCidr}`,
    AUTHENTIK_OUTPOSTS__DISCOVER: "false",
    AUTHENTIK_DISABLE_UPDATE_CHECK: "true",
    AUTHENTIK_POSTGRESQL__SSLMODE: tls ? "verify-full" : "disable",
    ...(tls ? { AUTHENTIK_POSTGRESQL__SSLROOTCERT: authority } : {}),
  };
  const name = "database-ca";
  return {
    env: Object.entries(variables).map(([variable, value]) => ({ name: variable, value })),
    ...(ca === undefined
      ? {}
      : {
          volumes: [{ name, configMap: { name: authentikNames(instance).databaseCa } }],
          volumeMounts: [{ name, mountPath: authorityFolder, readOnly: true }],
        }),
  };
}

/** Its pods read passwords when they start: another one is another pod. */
function prints(context: Context): Values {
  const { password } = context.needs.granted("postgres", databaseOf(context));
  const ofDatabase = isReference(password) && "$generated" in password ? [password.$generated] : [];
  const read = [authentikNames(context.instance).sessions, ...ofDatabase];
  return Object.fromEntries(read.map((name) => [`isthmus.dev/${name}`, generated(name, "fingerprint")]));
}

const placesUnder = (part: "server" | "worker"): PodPlaces => ({
  replicas: `${part}.replicas`,
  requests: `${part}.resources.requests`,
  limits: `${part}.resources.limits`,
  affinity: `${part}.affinity`,
  tolerations: `${part}.tolerations`,
  priority: `${part}.priorityClassName`,
  rollout: `${part}.deploymentStrategy`,
});
