import { opaqueSecret, type ObjectPlan, type SiteFacts, type Values } from "@isthmus/core";
import { asParams, podMonitor } from "./claimed.ts";
import type { MonitoringContext } from "./schema.ts";
import { proxyUrl, scrapeProxyObjects } from "./scrape-proxy.ts";

type Scraped = SiteFacts["scrapes"][number];

/** A PodMonitor can name no file, so Prometheus' own token comes by a scrape class. */
const withToken = {
  name: "with-token",
  authorization: { credentialsFile: "/var/run/secrets/kubernetes.io/serviceaccount/token" },
};

/** Part of Prometheus' spec. */
export const scrapeClasses = ({ site }: MonitoringContext): Values =>
  site.scrapes.some(({ asksForToken }) => asksForToken) ? { scrapeClasses: [withToken] } : {};

const caId = ({ instance, ca }: Scraped): string => (ca === undefined ? "site-ca" : `ca-of-${instance}`);

/** Has the services measured that monitoring itself stands on. Annotations would restart their pods, and could name no CA. */
export function scrapeObjects(context: MonitoringContext): ObjectPlan[] {
  const { instance, site, needs } = context;
  const verified = site.scrapes.filter(({ serverName }) => serverName !== undefined);
  const authorities = new Map(verified.map((one) => [caId(one), one.ca ?? needs.find("certificates")?.ca]));
  return [
    ...[...authorities].flatMap(([id, ca]) =>
      ca === undefined ? [] : [opaqueSecret(context, { id, name: `${instance}-${id}`, data: { "ca.crt": ca } })],
    ),
    ...scrapeProxyObjects(context),
    ...site.scrapes.map((one) => monitorOf(context, one)),
  ];
}

function monitorOf(context: MonitoringContext, scraped: Scraped): ObjectPlan {
  const { instance, namespace, pods, port, path, parameters, serverName, asksForToken, throughProxy } = scraped;
  const secret = { name: `${context.instance}-${caId(scraped)}`, key: "ca.crt" };
  const endpoint = {
    portNumber: port,
    path,
    ...(parameters && { params: asParams(parameters) }),
    ...(serverName === undefined ? {} : { scheme: "https", tlsConfig: { serverName, ca: { secret } } }),
    ...(throughProxy && { proxyUrl: proxyUrl(context, port) }),
  };
  const monitored = { name: instance, from: context.from, namespace, pods, endpoints: [endpoint] };
  return podMonitor(context, { ...monitored, ...(asksForToken && { scrapeClass: withToken.name }) });
}
