import { alertsWithRunbook, fullName, type Dashboard, type Scrape, type ServiceContext } from "@isthmus/core";
import { vaultNames } from "./names.ts";
import { tlsFolder } from "./pods.ts";
import { products } from "./product.ts";
import type { VaultArgs } from "./schema.ts";

// Names: https://developer.hashicorp.com/vault/docs/internals/telemetry/metrics/all. OpenBao has the same.

type Instance = Pick<ServiceContext<VaultArgs>, "instance" | "namespace" | "args">;

/** Serves metrics without a token, also those of standbys and sealed servers. Only Prometheus is admitted there. */
export const metricsPort = 8210;

/** https://developer.hashicorp.com/vault/docs/configuration/listener/tcp#telemetry-parameters */
export const metricsStanzas = `listener "tcp" {
  address = "[::]:${metricsPort}"
  tls_cert_file = "${tlsFolder}/tls.crt"
  tls_key_file = "${tlsFolder}/tls.key"
  telemetry {
    unauthenticated_metrics_access = true
  }
}

telemetry {
  disable_hostname = true
}`;

/** Labels of the servers' pods. */
export const serverLabels = (context: Instance) => ({
  "app.kubernetes.io/name": products[context.args.product].name,
  "app.kubernetes.io/instance": vaultNames(context).release,
  component: "server",
});

export const scrape = (context: Instance): Scrape => ({
  pods: serverLabels(context),
  port: metricsPort,
  path: "/v1/sys/metrics",
  parameters: { format: "prometheus" },
  serverName: fullName({ service: vaultNames(context).full, namespace: context.namespace }),
});

/** A former leader goes on reporting what it last knew of the others. */
const ofLeader = (expr: string): string => `${expr} and on (namespace, pod) vault_core_active{site=""} == 1`;

export const metricAlerts = alertsWithRunbook("alerts.md#vault", [
  {
    alert: "VaultWithoutLeader",
    expr: 'max by (namespace) (vault_core_active{site=""}) == 0',
    for: "3m",
    severity: "critical",
    summary: "No server of {{ $labels.namespace }} leads",
  },
  {
    alert: "VaultVoterLost",
    expr: `max by (namespace) (${ofLeader('vault_autopilot_healthy{site=""}')}) == 0`,
    for: "15m",
    severity: "warning",
    summary: "A server of {{ $labels.namespace }} is away or lags behind",
  },
  {
    alert: "VaultAuditFailing",
    expr: 'sum by (namespace, pod) (increase(vault_audit_log_request_failure{site=""}[10m])) > 0',
    for: "1m",
    severity: "critical",
    summary: "{{ $labels.pod }} refuses requests, as it cannot write any audit log",
  },
]);

export const dashboard: Dashboard = {
  name: "vault",
  title: "Vault",
  panels: [
    { title: "Unsealed", unit: "short", lines: { "{{pod}}": "max by (pod) (vault_core_unsealed)" } },
    { title: "Leader", unit: "short", lines: { "{{pod}}": "max by (pod) (vault_core_active)" } },
    {
      title: "Servers that may still fail",
      unit: "short",
      lines: { "{{namespace}}": `min by (namespace) (${ofLeader("vault_autopilot_failure_tolerance")})` },
    },
    {
      title: "Requests",
      unit: "reqps",
      lines: { "{{pod}}": "sum by (pod) (rate(vault_core_handle_request_count[$__rate_interval]))" },
    },
    {
      title: "Leases",
      unit: "short",
      lines: { "{{namespace}}": `max by (namespace) (${ofLeader("vault_expire_num_leases")})` },
    },
  ],
};
