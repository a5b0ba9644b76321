import { hashOf, type Dashboard, type ObjectPlan, type Panel, type Values } from "@isthmus/core";
import { backupDashboard } from "./backup-ages.ts";
import { budgetDashboard } from "./budgets.ts";
import type { MonitoringContext } from "./schema.ts";

/** Of a container with several replicas, the fullest. */
const memoryOf = (stated: "requests" | "limits"): string =>
  `max by (namespace, container) (container_memory_working_set_bytes{container!=""} / on (namespace, pod, container) group_left () max by (namespace, pod, container) (kube_pod_container_resource_${stated}{resource="memory"}))`;

/** Of whatever runs on the cluster; of the cluster itself and its nodes the chart has its own. */
const applications: Dashboard = {
  name: "applications",
  title: "Applications",
  panels: [
    {
      title: "Memory",
      unit: "bytes",
      lines: { "{{namespace}}": 'sum by (namespace) (container_memory_working_set_bytes{container!=""})' },
    },
    {
      title: "Processor cores",
      unit: "short",
      lines: {
        "{{namespace}}":
          'sum by (namespace) (rate(container_cpu_usage_seconds_total{container!=""}[$__rate_interval]))',
      },
    },
    {
      title: "Pods that are not ready",
      unit: "short",
      lines: {
        "{{namespace}}":
          'sum by (namespace) (kube_pod_status_ready{condition="false"} * on (namespace, pod) group_left () (kube_pod_status_phase{phase=~"Pending|Running|Unknown"} == 1))',
      },
    },
    {
      title: "Restarts within an hour",
      unit: "short",
      lines: { "{{namespace}}": "sum by (namespace) (increase(kube_pod_container_status_restarts_total[1h]))" },
    },
    {
      title: "Memory used, of each container's limit",
      unit: "percentunit",
      lines: { "{{namespace}}/{{container}}": memoryOf("limits") },
    },
    {
      title: "Memory used, of what each container requests",
      unit: "percentunit",
      lines: { "{{namespace}}/{{container}}": memoryOf("requests") },
    },
    {
      title: "Used of each volume",
      unit: "percentunit",
      lines: {
        "{{namespace}}/{{persistentvolumeclaim}}":
          "max by (namespace, persistentvolumeclaim) (kubelet_volume_stats_used_bytes / kubelet_volume_stats_capacity_bytes)",
      },
    },
  ],
};

/** Grafana's sidecar takes up ConfigMaps with this label, of this namespace. */
export const forGrafana = { grafana_dashboard: "1" } as const;

export function dashboardObjects({ instance, namespace, args, site, from }: MonitoringContext): ObjectPlan[] {
  if (args.grafana === undefined) return [];
  const all = [applications, budgetDashboard, backupDashboard, ...site.dashboards];
  const pages = all.map((one) => [`${one.name}.json`, JSON.stringify(pageOf(one))]);
  // All in one object: each further one would add to the engine's ways through the dependencies (program/waits.ts).
  const metadata = { name: `${instance}-dashboards`, namespace, labels: forGrafana };
  const manifest = { apiVersion: "v1", kind: "ConfigMap", metadata, data: Object.fromEntries(pages) as Values };
  return [{ id: "dashboards", from, manifest }];
}

/** Grafana's own form: https://grafana.com/docs/grafana/latest/visualizations/dashboards/build-dashboards/view-dashboard-json-model/ */
const pageOf = ({ name, title, panels }: Dashboard): Values => ({
  uid: uidOf(`isthmus-${name}`),
  title,
  tags: ["isthmus"],
  schemaVersion: 39,
  // What somebody changed here would be gone with the next start: copies stay.
  editable: false,
  refresh: "1m",
  time: { from: "now-6h", to: "now" },
  panels: panels.map(panelOf),
});

/** Grafana refuses one of more than 40 characters, and names of instances may be longer. */
const uidOf = (name: string): string => (name.length <= 40 ? name : `${name.slice(0, 31)}-${hashOf(name).slice(0, 8)}`);

/** Two in each row of 24 columns. */
const size = { w: 12, h: 8 } as const;

function panelOf({ title, unit, lines }: Panel, index: number): Values {
  return {
    id: index + 1,
    type: "timeseries",
    title,
    gridPos: { ...size, x: (index % 2) * size.w, y: Math.floor(index / 2) * size.h },
    // The chart's own name of the site's Prometheus.
    datasource: { type: "prometheus", uid: "prometheus" },
    fieldConfig: { defaults: { unit, min: 0 }, overrides: [] },
    options: { legend: { displayMode: "list", placement: "bottom" }, tooltip: { mode: "multi", sort: "desc" } },
    targets: Object.entries(lines).map(([legendFormat, expr], line) => ({
      refId: String.fromCharCode("A".charCodeAt(0) + line),
      expr,
      legendFormat,
    })),
  };
}
