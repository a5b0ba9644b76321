import { z } from "zod";
import {
  below,
  entryShape,
  movedToReach,
  refuseNfs,
  shapes,
  urlShape,
  withMovedKeys,
  type Finding,
  type ServiceContext,
} from "@isthmus/core";
import { strangeSites } from "../other-sites.ts";
import { historySchema } from "./history/schema.ts";

const groups = z.array(shapes.loginGroup);

/** Who logs in by the site's provider of logins, and what they may do. */
const login = z.strictObject({
  admins: groups.default([]).describe("Groups whose people administer Grafana. Default: none."),
  editors: groups.default([]).describe("Groups whose people change dashboards. Default: none."),
});

const federation = z.strictObject({
  reach: entryShape.describe(
    "Where other sites fetch from: { network: overlay, port: 30030 }, or { pool: private, address: 10.0.20.213 } (port 9443).",
  ),
  hostName: shapes.hostName.describe("Its name, such as metrics.site-a.home.arpa."),
});

export const monitoringSchema = z.strictObject({
  retention: shapes.days
    .default("15d")
    .describe("How long metrics are kept, in days. Default: 15d; less if the volume is full earlier."),
  runbooksAt: urlShape({ protocol: /^https?$/, error: "a URL such as https://github.com/you/homelab/blob/main" })
    .optional()
    .describe(
      "Where a browser shows the files of this repository, such as https://github.com/you/homelab/blob/main: alerts link to their runbooks there. Default: they name the file.",
    ),
  size: shapes.bytes
    .default("20Gi")
    .describe("Size of the volume for metrics. Default: 20Gi. It can grow, not shrink."),
  memory: shapes.bytes
    .default("1Gi")
    .describe("Memory that Prometheus requests; its limit is twice as much. Default: 1Gi."),
  replicas: z
    .int()
    .min(1)
    .max(2)
    .default(1)
    .describe(
      "Prometheus servers, each of which monitors everything. Default: 1; with 2, there is no gap while a node is down.",
    ),
  etcdMetrics: z
    .boolean()
    .default(false)
    .describe(
      "Whether etcd is monitored, at port 2381 of the servers. Only possible if k3s runs with etcd-expose-metrics. Default: false.",
    ),
  grafana: z
    .strictObject({
      hostName: shapes.hostName.describe("Grafana's name, such as grafana.site-a.home.arpa."),
      exposure: z
        .enum(["private", "public"])
        .default("private")
        .describe("Which ingress serves it. Default: private. Grafana asks for a login either way."),
      size: shapes.bytes
        .default("2Gi")
        .describe("Size of the volume for users, dashboards and preferences. Default: 2Gi."),
      login: login
        .optional()
        .describe(
          "People log in with their account of the site, such as by Authentik: { admins: [admins] }. Who is in none of its groups may look. Default: only accounts of Grafana's own do.",
        ),
    })
    .optional()
    .describe("Grafana, with dashboards of the cluster, its applications and the site's services. Default: none."),
  alerts: z
    .strictObject({
      discord: shapes.secretName
        .optional()
        .describe("Name of the secret of this stack that holds the URL of a Discord webhook. Default: none."),
      mail: z
        .strictObject({ to: z.email().describe("Who is written to.") })
        .optional()
        .describe("Messages by the site's mail server: an external service that provides mail. Default: none."),
      webhook: shapes.secretName
        .optional()
        .describe(
          "Name of the secret of this stack that holds a URL which takes Alertmanager's messages, such as https://ntfy.sh/TOPIC?template=alertmanager. Default: none.",
        ),
      watchdog: shapes.secretName
        .optional()
        .describe(
          "Name of the secret of this stack that holds the URL of a watchdog outside of the site, such as Healthchecks.io or Uptime Kuma: it is called every minute, and alarms when the site falls silent. Default: none.",
        ),
    })
    .refine(
      ({ discord, mail, webhook }) => (discord ?? mail ?? webhook) !== undefined,
      "discord, mail, webhook or several of them",
    )
    .optional()
    .describe("Where alerts go. Default: nowhere; they are only shown in Prometheus and Grafana."),
  federation: withMovedKeys(federation, movedToReach)
    .optional()
    .describe("Lets other sites fetch this site's summary and alerts, with TLS and a password. Default: nobody can."),
  history: historySchema
    .optional()
    .describe(
      "Keeps measurements for years in a bucket of the site's object store, the older the coarser, by Thanos. {} is enough. Default: they are gone after `retention`.",
    ),
  sites: z
    .array(shapes.name)
    .default([])
    .describe(
      "Other sites whose summary and alerts are fetched; each needs federation. Alerts when one cannot be reached. Default: none.",
    ),
});

export type MonitoringArgs = z.infer<typeof monitoringSchema>;
export type MonitoringContext = ServiceContext<MonitoringArgs>;

/** https://prometheus.io/docs/prometheus/latest/storage/#operational-aspects */
const whyNotNfs = "Prometheus does not support it there, and its files may break for good";

export const checkMonitoring = (context: MonitoringContext): Finding[] => [
  ...strangeSites(context.args.sites, context),
  ...strangeSites(context.args.history?.exchange?.sites ?? [], {
    site: context.site,
    from: below(context.from, "history", "exchange"),
  }),
  ...refuseNfs(context.needs, [{ of: `the measurements of ${context.instance}`, at: context.from, why: whyNotNfs }]),
];

/** Ways by which alerts leave that are a URL, which is a secret of its own. */
export const urlsOfAlerts = ["discord", "webhook", "watchdog"] as const;

/** Names that the charts derive, and those of Secrets. */
export function monitoringNames(instance: string) {
  return {
    crds: `${instance}-crds`,
    prometheus: `${instance}-prometheus`,
    alertmanager: `${instance}-alertmanager`,
    grafana: instance.includes("grafana") ? instance : `${instance}-grafana`,
    grafanaAdmin: `${instance}-grafana-admin`,
    grafanaLogin: `${instance}-grafana-login`,
    discord: `${instance}-discord`,
    mail: `${instance}-mail`,
    webhook: `${instance}-webhook`,
    watchdog: `${instance}-watchdog`,
    federation: `${instance}-federation`,
    federationTls: `${instance}-federation-tls`,
    fetch: (site: string) => `${instance}-fetch-${site}`,
  } as const;
}

/** The job of what is fetched from a site: `up` of it says whether the site can be reached. */
export const fetchJob = (site: string): string => `site-${site}`;

/** Grafana's URL, with the port of an ingress that is on the overlay. */
export function grafanaUrl(
  { needs }: MonitoringContext,
  { hostName, exposure }: NonNullable<MonitoringArgs["grafana"]>,
): string {
  const { overlayPort } = needs.get(`ingress/${exposure}`);
  return `https://${hostName}${overlayPort === undefined ? "" : `:${overlayPort}`}`;
}

/** A path in the repository becomes a link, where it is known where that is. */
export const runbookUrl = ({ runbooksAt }: Pick<MonitoringArgs, "runbooksAt">, runbook: string): string =>
  runbooksAt === undefined || URL.canParse(runbook) ? runbook : `${runbooksAt.replace(/\/$/, "")}/${runbook}`;
