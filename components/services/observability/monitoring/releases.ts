import { toMebibytes, type OfferOf, type ReleasePlan, type Values } from "@isthmus/core";
import { loginObjects, loginSettings, loginValues } from "./grafana-login.ts";
import { adminPassword } from "./grafana-password.ts";
import { historyNames, ports } from "./history/names.ts";
import { sidecarService, sidecarSpec } from "./history/sidecar.ts";
import { people } from "./receivers.ts";
import { grafanaUrl, monitoringNames, urlsOfAlerts, type MonitoringContext } from "./schema.ts";
import { scrapeClasses } from "./scrapes.ts";
import { linksFromLogs, linksFromTraces } from "./trace-links.ts";
import { configReloader, grafanaSidecar, stackPlaces, webhookJob } from "./workloads.ts";
import { charts } from "../pins.ts";

/** Helm never upgrades CRDs of a chart's own, so they are a release of their own, before. */
export function crdsRelease({ instance, namespace }: MonitoringContext): ReleasePlan {
  const name = monitoringNames(instance).crds;
  return { name, namespace, chart: charts.prometheusOperatorCrds, timeout: "3m", values: {}, pods: {} };
}

export function stackRelease(context: MonitoringContext): ReleasePlan {
  const { instance, namespace, args } = context;
  const names = monitoringNames(instance);
  const secrets = [
    ...(args.grafana === undefined ? [] : ["object/grafana-admin"]),
    ...loginObjects(context).map(({ id }) => `object/${id}`),
    ...waysOf(context).map((way) => `object/${way}`),
    ...(args.history === undefined ? [] : ["object/thanos-bucket"]),
  ];
  return {
    name: instance,
    namespace,
    chart: charts.kubePrometheusStack,
    timeout: "15m",
    after: [`release/${names.crds}`, ...secrets],
    values: {
      fullnameOverride: instance,
      crds: { enabled: false },
      prometheus: { prometheusSpec: prometheusSpec(context), ...sidecarService(context) },
      alertmanager: { config: alertRouting(context), alertmanagerSpec: alertmanagerSpec(context) },
      grafana: grafana(context),
      prometheusOperator: {
        prometheusConfigReloader: { resources: configReloader },
        admissionWebhooks: { patch: { resources: webhookJob } },
      },
      // It would read every Secret of the cluster to count them.
      "kube-state-metrics": { fullnameOverride: `${instance}-kube-state-metrics`, collectorsExclude: ["secrets"] },
      "prometheus-node-exporter": {
        fullnameOverride: `${instance}-node-exporter`,
        containerSecurityContext: { allowPrivilegeEscalation: false },
      },
      ...k3sComponents(context),
    },
    pods: stackPlaces(context),
  };
}

function prometheusSpec(context: MonitoringContext): Values {
  const { args, site } = context;
  const everything = Object.fromEntries(
    ["rule", "serviceMonitor", "podMonitor", "probe", "scrapeConfig"].map((kind) => [
      `${kind}SelectorNilUsesHelmValues`,
      false,
    ]),
  );
  return {
    ...everything,
    retention: args.retention,
    // The volume never fills up: the oldest measurements go first.
    retentionSize: `${Math.floor(toMebibytes(args.size) * 0.85)}MiB`,
    externalLabels: { site: site.name },
    enableAdminAPI: false,
    // The footprint says how servers keep apart.
    podAntiAffinity: "",
    storageSpec: { volumeClaimTemplate: { spec: { accessModes: ["ReadWriteOnce"] } } },
    ...sidecarSpec(context),
    ...scrapeClasses(context),
  };
}

/** Ways by which alerts leave, each with a Secret of its own name. */
const waysOf = ({ args: { alerts } }: Pick<MonitoringContext, "args">) =>
  ([...urlsOfAlerts, "mail"] as const).filter((way) => alerts?.[way] !== undefined);

function alertmanagerSpec(context: MonitoringContext): Values {
  return {
    podAntiAffinity: "",
    storage: { volumeClaimTemplate: { spec: { accessModes: ["ReadWriteOnce"] } } },
    secrets: waysOf(context).map((way) => monitoringNames(context.instance)[way]),
  };
}

function alertRouting({ instance, args, needs, site }: MonitoringContext): Values {
  const { discord, mail, webhook, watchdog } = args.alerts ?? {};
  const names = monitoringNames(instance);
  const kept = (name: string, key: string): string => `/etc/alertmanager/secrets/${name}/${key}`;
  const ways = {
    ...(discord === undefined
      ? {}
      : { discord_configs: [{ webhook_url_file: kept(names.discord, "url"), send_resolved: true }] }),
    ...(webhook === undefined
      ? {}
      : { webhook_configs: [{ url_file: kept(names.webhook, "url"), send_resolved: true }] }),
    ...(mail === undefined
      ? {}
      : { email_configs: [byMail(needs.get("mail"), { to: mail.to, password: kept(names.mail, "password") })] }),
  };
  const watchdogs = [
    ...(watchdog === undefined ? [] : [{ url_file: kept(names.watchdog, "url"), send_resolved: false }]),
    ...(site.witnessUrl === undefined ? [] : [{ url: site.witnessUrl, send_resolved: false }]),
  ];
  return {
    route: {
      group_by: ["alertname", "site"],
      receiver: args.alerts === undefined ? "null" : people,
      routes: [
        ...(watchdogs.length === 0 ? [] : [{ receiver: outside, ...everyMinute, matchers: ["alertname = Watchdog"] }]),
        // Watchdog always fires: it proves that alerts work, and is no news.
        { receiver: "null", matchers: ['alertname =~ "Watchdog|InfoInhibitor"'] },
      ],
    },
    receivers: [
      { name: "null" },
      ...(Object.keys(ways).length === 0 ? [] : [{ name: people, ...ways }]),
      ...(watchdogs.length === 0 ? [] : [{ name: outside, webhook_configs: watchdogs }]),
    ],
  };
}

/** Who alarms when it hears nothing more. */
const outside = "watchdog";
const everyMinute = { group_wait: "0s", group_interval: "1m", repeat_interval: "1m" };

/** https://prometheus.io/docs/alerting/latest/configuration/#email_config */
function byMail({ host, port, from, user }: OfferOf<"mail">, { to, password }: { to: string; password: string }) {
  const login = { auth_username: user, auth_password_file: password };
  return { to, from, smarthost: `${host}:${port}`, ...login, require_tls: port !== 465, send_resolved: true };
}

/** What there is beside the measurements of the last days: those of years, logs and traces. */
function dataSources({ instance, args, needs }: MonitoringContext): Values {
  const [logs, traces] = [needs.find("logs"), needs.find("traces")];
  const thanos = `http://${historyNames(instance).query}:${String(ports.http)}`;
  const toTraces = traces?.query === undefined ? {} : { jsonData: linksFromLogs };
  const sources = [
    ...(args.history === undefined
      ? []
      : [{ name: "History", uid: "history", type: "prometheus", access: "proxy", url: thanos }]),
    ...(logs === undefined
      ? []
      : [{ name: "Logs", uid: "logs", type: "loki", access: "proxy", url: logs.endpoint, ...toTraces }]),
    ...(traces?.query === undefined
      ? []
      : [
          {
            name: "Traces",
            uid: "traces",
            type: traces.api ?? "tempo",
            access: "proxy",
            url: traces.query,
            jsonData: linksFromTraces({ hasLogs: logs !== undefined }),
          },
        ]),
  ];
  return sources.length === 0 ? {} : { additionalDataSources: sources };
}

function grafana(context: MonitoringContext): Values {
  const { namespace, args } = context;
  if (args.grafana === undefined) return { enabled: false };
  return {
    enabled: true,
    ...adminPassword(context),
    ...loginValues(context),
    persistence: {
      enabled: true,
      type: "pvc",
      accessModes: ["ReadWriteOnce"],
      // Otherwise Helm deletes the volume, with people's own dashboards, as soon as Grafana is switched off.
      annotations: { "helm.sh/resource-policy": "keep" },
    },
    // A volume is on one node at a time: the old pod goes before the new one comes.
    deploymentStrategy: { type: "Recreate" },
    // The volume's group is set by fsGroup; this would need root.
    initChownData: { enabled: false },
    testFramework: { enabled: false },
    // The chart's role has Secrets beside ConfigMaps: a person's way in shall not lead to those of the whole cluster.
    rbac: { namespaced: true },
    sidecar: { resources: grafanaSidecar, dashboards: { searchNamespace: namespace } },
    ...dataSources(context),
    "grafana.ini": {
      server: { domain: args.grafana.hostName, root_url: `${grafanaUrl(context, args.grafana)}/` },
      analytics: { check_for_updates: false, reporting_enabled: false },
      users: { allow_sign_up: false },
      "auth.anonymous": { enabled: false },
      // Who comes back from a login elsewhere would be a stranger by `strict`: https://github.com/grafana/grafana/issues/17925
      security: {
        cookie_secure: true,
        cookie_samesite: args.grafana.login === undefined ? "strict" : "lax",
        disable_gravatar: true,
      },
      ...loginSettings(context),
    },
  };
}

/** k3s runs them in one process that listens on localhost, and has no kube-proxy; etcd may be opened. */
function k3sComponents({ args, site }: MonitoringContext): Values {
  const servers = site.topology.nodes.filter(({ role }) => role === "server").map(({ address }) => address);
  const off = { enabled: false };
  return {
    kubeControllerManager: off,
    kubeScheduler: off,
    kubeProxy: off,
    kubeEtcd: args.etcdMetrics ? { enabled: true, endpoints: servers } : off,
  };
}
