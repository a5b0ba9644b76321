import {
  below,
  defineService,
  entryClaim,
  isthmus,
  type Claim,
  type ClaimContext,
  type Footprint,
  type Generated,
  wholeNamespace,
} from "@isthmus/core";
import { federationExports, federationPort } from "./federation.ts";
import {
  grafanaUrl,
  checkMonitoring,
  monitoringNames,
  monitoringSchema,
  type MonitoringArgs,
  type MonitoringContext,
} from "./schema.ts";
import { checkLogin, loginClaims } from "./grafana-login.ts";
import { monitoringObjects } from "./objects.ts";
import { monitoringHostAccess, monitoringPermissions } from "./privileges.ts";
import { crdsRelease, stackRelease } from "./releases.ts";
import { monitoringWorkloads, webhookJob } from "./workloads.ts";
import { chartNotes } from "./chart-notes.ts";
import { historyAlerts } from "./history/alerts.ts";
import { bucketClaim } from "./history/bucket.ts";
import { askerKey, exchangeClaim, exchangeExports } from "./history/exchange.ts";

/** Measurements, alerts and dashboards of the site, and a summary of the others. */
export const monitoring = defineService<MonitoringArgs>({
  name: "monitoring",
  summary: "Prometheus measures the site, Alertmanager tells a person, Grafana shows it; sites watch one another.",
  priority: "high",
  schema: monitoringSchema,
  traits: { callsWitnessFrom: "alertmanager" },
  requires: ({ federation, history, alerts }) => [
    "volumes",
    ...((federation ?? history?.exchange) === undefined ? [] : (["certificates"] as const)),
    ...(alerts?.mail === undefined ? [] : (["mail"] as const)),
  ],
  wants: ({ grafana }) => (grafana === undefined ? ["certificates"] : ["certificates", "logs", "traces"]),
  claims,
  provides: ["metrics"],
  check: (context) => [...checkMonitoring(context), ...checkLogin(context)],
  offers: ({ namespace }) => ({
    // Every monitor of every namespace is seen, whatever its labels.
    metrics: { scrapeLabels: {}, namespace },
  }),
  // Whoever claims it is measured by what stands among its objects.
  grants: () => ({ metrics: () => ({}) }),
  footprint,
  privileges: (context) => ({ permissions: monitoringPermissions(context), hostAccess: monitoringHostAccess }),
  generates,
  alerts: ({ args }) => (args.history === undefined ? [] : historyAlerts),
  chartNotes,
  watched: wholeNamespace,
  charts: (context) => [crdsRelease(context), stackRelease(context)],
  objects: monitoringObjects,
  exports: (context) => ({ ...federationExports(context), ...exchangeExports(context) }),
  afterwards,
});

function claims(context: ClaimContext<MonitoringArgs>): Claim[] {
  const {
    instance,
    args: { grafana, federation, history },
    from,
  } = context;
  const names = monitoringNames(instance);
  return [
    ...(grafana === undefined
      ? []
      : [
          {
            capability: `ingress/${grafana.exposure}` as const,
            id: names.grafana,
            ask: {
              host: grafana.hostName,
              hasLogin: true,
              backend: { service: names.grafana, port: 80, scheme: "http" as const },
            },
            from: below(from, "grafana", "hostName"),
          },
        ]),
    ...loginClaims(context),
    ...(federation === undefined
      ? []
      : [
          entryClaim(federation.reach, {
            id: names.federation,
            hostName: federation.hostName,
            srv: { name: "_https._tcp", port: federationPort },
            from: below(from, "federation", "reach"),
          }),
        ]),
    ...(history === undefined ? [] : [bucketClaim(context)]),
    ...(history?.exchange === undefined ? [] : [exchangeClaim(context, history.exchange)]),
  ];
}

function footprint(context: MonitoringContext): Footprint {
  const { instance } = context;
  return {
    workloads: monitoringWorkloads(context),
    // The node exporter reads the host's processes and file systems.
    podSecurity: "privileged",
    hooks: ["create", "patch"].map((step) => ({
      name: `${instance}-admission-${step}`,
      controller: "Job",
      requests: webhookJob.requests,
    })),
  };
}

function generates(context: MonitoringContext): Generated[] {
  const { instance, args } = context;
  const names = monitoringNames(instance);
  const passwords = [
    ...(args.grafana === undefined ? [] : [names.grafanaAdmin]),
    ...(args.federation === undefined ? [] : [names.federation]),
  ];
  return [
    ...passwords.map((name) => ({ name, kind: "password", length: 32 }) as const),
    ...(args.history?.exchange === undefined ? [] : [askerKey(context)]),
  ];
}

function afterwards(context: MonitoringContext): string[] {
  const { instance, namespace, args, site } = context;
  const { grafanaAdmin } = monitoringNames(instance);
  const password = `kubectl -n ${namespace} get secret ${grafanaAdmin} -o jsonpath='{.data.password}' | base64 -d`;
  return [
    ...(args.grafana === undefined
      ? []
      : [`Grafana: ${grafanaUrl(context, args.grafana)}, user admin, password: ${password}`]),
    ...(args.alerts === undefined
      ? ["alerts go nowhere: set `alerts.discord`, `alerts.mail` or `alerts.webhook` to receive them"]
      : [`see whether alerts arrive: ${isthmus} alert ${site.name}`]),
  ];
}
