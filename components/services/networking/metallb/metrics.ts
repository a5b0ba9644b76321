import {
  alertsWithRunbook,
  generated,
  opaqueSecret,
  type Dashboard,
  type Generated,
  type ObjectPlan,
  type Scrape,
  type ServiceContext,
} from "@isthmus/core";

// Names and labels: speaker/main.go and the files named stats.go in metallb/metallb, v0.16.1; docs/metrics of kube-state-metrics, v2.20.0.

type Context = Pick<ServiceContext<unknown>, "instance" | "namespace" | "from">;

export const metricsPort = 9120;

/** Of the key, of its Secret, and in its certificate. */
export const metricsKeyName = ({ instance }: Pick<Context, "instance">): string => `${instance}-metrics`;

/** Not from cert-manager: speakers would then wait for it before they announce anything. */
export function metricsKey(context: Context): Generated {
  const name = metricsKeyName(context);
  return { name, kind: "serverKey", commonName: name };
}

export function metricsSecret(context: Context): ObjectPlan {
  const name = metricsKeyName(context);
  const data = { "tls.crt": generated(name, "certificate"), "tls.key": generated(name, "privateKey") };
  return opaqueSecret(context, { id: "metrics-key", name, type: "kubernetes.io/tls", data });
}

/** Speakers listen on their nodes' addresses, and have the API server check each token: internal/k8s/k8s.go. */
export const scrape = (context: Pick<Context, "instance">): Scrape => ({
  pods: { "app.kubernetes.io/name": "metallb", "app.kubernetes.io/instance": context.instance },
  port: metricsPort,
  path: "/metrics",
  serverName: metricsKeyName(context),
  ca: generated(metricsKeyName(context), "certificate"),
  asksForToken: true,
});

export const alerts = alertsWithRunbook("alerts.md#metallb", [
  {
    alert: "AddressNotAnnounced",
    expr: "max by (namespace, service, ip) (kube_service_status_load_balancer_ingress) unless on (ip) metallb_speaker_announced",
    for: "10m",
    severity: "critical",
    summary: "No node announces {{ $labels.ip }}, the address of {{ $labels.namespace }}/{{ $labels.service }}",
  },
  {
    alert: "LoadBalancerConfigStale",
    expr: "max(metallb_k8s_client_config_stale_bool) == 1",
    for: "10m",
    severity: "warning",
    summary: "MetalLB refuses its configuration, and goes on with an older one",
  },
]);

export const dashboard: Dashboard = {
  name: "metallb",
  title: "MetalLB",
  panels: [
    {
      title: "Which node announces which address",
      unit: "short",
      lines: { "{{ip}} on {{node}}": "max by (ip, node) (metallb_speaker_announced)" },
    },
    {
      title: "Pools used",
      unit: "percentunit",
      lines: { "{{pool}}": "metallb_allocator_addresses_in_use_total / metallb_allocator_addresses_total" },
    },
    {
      title: "ARP answers",
      unit: "ops",
      lines: { "{{ip}}": "sum by (ip) (rate(metallb_layer2_responses_sent[$__rate_interval]))" },
    },
  ],
};
