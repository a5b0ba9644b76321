/** A site's call goes through nginx to the Pushgateway, which notes its time; Prometheus misses it, and Alertmanager tells. */
import { toYaml } from "@isthmus/core";
import { witnessPort, type WitnessPlan } from "./plan.ts";

export const folder = "/etc/isthmus-witness";

/** Not the usual ports, which the machine's owner may use. */
export const local = {
  prometheus: "127.0.0.1:19090",
  pushgateway: "127.0.0.1:19091",
  alertmanager: "127.0.0.1:19093",
} as const;

/** Each site has one path, which only its own nodes may call. What they send is dropped: the Pushgateway could not read it. */
export function nginxConfig({ overlay, sites }: WitnessPlan): string {
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((kind) => `${kind}_temp_path ${kind};`);
  const locations = sites.map(
    ({ name, addresses }) => `    location = /${name} {
${addresses.map((address) => `      allow ${address};`).join("\n")}
      deny all;
      proxy_pass http://${local.pushgateway}/metrics/job/heartbeat/site/${name};
    }`,
  );
  return `daemon off;
pid nginx.pid;
error_log stderr;
events {}
http {
  access_log off;
  server_tokens off;
  ${temporary.join("\n  ")}
  server {
    listen ${overlay}:${witnessPort};
    if ($request_method != POST) { return 405; }
    proxy_pass_request_body off;
    proxy_set_header Content-Length 0;
    location / { return 404; }
${locations.join("\n")}
  }
}`;
}

export function prometheusConfig({ silentSeconds }: WitnessPlan): string {
  const interval = `${Math.min(15_000, Math.round(silentSeconds * 50))}ms`;
  return toYaml({
    global: { scrape_interval: interval, evaluation_interval: interval },
    rule_files: [`${folder}/rules.yaml`],
    alerting: { alertmanagers: [{ static_configs: [{ targets: [local.alertmanager] }] }] },
    scrape_configs: [
      { job_name: "heartbeats", honor_labels: true, static_configs: [{ targets: [local.pushgateway] }] },
    ],
  }).trimEnd();
}

/**
 * `absent` also fires for a site that never called, and when the Pushgateway is down. Half of the time is spent pending, so that
 * sites get to call a witness that was off itself.
 */
export function alertRules({ sites, silentSeconds }: WitnessPlan): string {
  const half = Math.ceil(silentSeconds / 2);
  const rules = sites.map(({ name }) => ({
    alert: "SiteSilent",
    expr: `absent(push_time_seconds{site="${name}"} > time() - ${half})`,
    for: `${half}s`,
    labels: { site: name, severity: "critical" },
    annotations: {
      summary: `${name} is silent`,
      description: `The witness no longer hears from ${name}. Its power, internet, overlay or monitoring is down, so its own alerts may not arrive.`,
      runbook_url: "docs/guide/alerts.md#between-sites",
    },
  }));
  return toYaml({ groups: [{ name: "witness", rules }] }).trimEnd();
}

/**
 * With the URLs in it: Debian 12's Alertmanager 0.25 cannot read them from files.
 * @param pause the least time between two messages about one site.
 */
export function alertmanagerConfig(
  { discord, webhook }: Partial<Record<"discord" | "webhook", string>>,
  pause = "1m",
): string {
  const people = {
    ...(discord !== undefined && { discord_configs: [{ webhook_url: discord, send_resolved: true }] }),
    ...(webhook !== undefined && { webhook_configs: [{ url: webhook, send_resolved: true }] }),
  };
  return JSON.stringify({
    route: { receiver: "people", group_by: ["alertname", "site"], group_wait: "0s", group_interval: pause },
    receivers: [{ name: "people", ...people }],
  });
}
