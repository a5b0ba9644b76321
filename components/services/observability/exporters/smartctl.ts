import {
  alertsWithRunbook,
  defineService,
  taintsOf,
  type Dashboard,
  type ReleasePlan,
  type ServiceContext,
  type Workload,
} from "@isthmus/core";
import { z } from "zod";
import { charts } from "../pins.ts";
import { exporter } from "./exporter.ts";

/** Metrics: https://github.com/prometheus-community/smartctl_exporter/blob/v0.14.0/metrics.go */
const alerts = alertsWithRunbook("hardware.md#disks", [
  {
    alert: "DiskFailing",
    expr: "max by (node, device) (smartctl_device_smart_status == 0 or smartctl_device_critical_warning > 0)",
    for: "5m",
    severity: "critical",
    summary: "{{ $labels.device }} of {{ $labels.node }} fails its own health check",
  },
  {
    alert: "DiskUnreadableSectors",
    expr: 'max by (node, device) (smartctl_device_attribute{attribute_name="Current_Pending_Sector",attribute_value_type="raw"}) > 0',
    for: "15m",
    severity: "warning",
    summary: "{{ $labels.device }} of {{ $labels.node }} has sectors that it cannot read",
  },
  {
    alert: "DiskWornOut",
    expr: "max by (node, device) (smartctl_device_percentage_used) > 90",
    for: "15m",
    severity: "warning",
    summary: "{{ $labels.device }} of {{ $labels.node }} has used {{ $value }}% of its rated writes",
  },
]);

const dashboard: Dashboard = {
  name: "smart",
  title: "Disk health",
  panels: [
    {
      title: "Temperature in \u00b0C",
      unit: "short",
      lines: { "{{node}} {{device}}": 'smartctl_device_temperature{temperature_type="current"}' },
    },
    { title: "Wear", unit: "percentunit", lines: { "{{node}} {{device}}": "smartctl_device_percentage_used / 100" } },
    { title: "Media errors", unit: "short", lines: { "{{node}} {{device}}": "smartctl_device_media_errors" } },
  ],
};

/** Reads the SMART data of the nodes' disks for Prometheus. */
export const smartctlExporter = defineService({
  name: "smartctl-exporter",
  summary: "Metrics and alerts for the health of the nodes' physical disks.",
  schema: z.strictObject({}),
  requires: () => ["metrics"],
  provides: [],
  footprint: (context) => ({ workloads: [onEachNode(context)], podSecurity: "privileged" }),
  privileges: () => ({
    hostAccess: [
      { pods: "exporter", has: ["privileged", "hostPath /dev"], why: "smartctl sends commands to the raw disks" },
    ],
  }),
  alerts: () => alerts,
  dashboard,
  charts: (context) => [release(context)],
  objects: () => [],
});

function onEachNode(context: ServiceContext<unknown>): Workload {
  const one = exporter(context, 9633);
  return {
    ...one,
    controller: "DaemonSet",
    members: { perNode: true },
    // DOCKER_ARCHS in its Makefile.
    architectures: ["amd64"],
    runsOn: { ...one.runsOn, tolerations: taintsOf(context.site.topology.nodes) },
  };
}

const release = ({ instance, namespace, needs }: ServiceContext<unknown>): ReleasePlan => ({
  name: instance,
  namespace,
  chart: charts.smartctlExporter,
  timeout: "5m",
  values: {
    // Its only role is for PodSecurityPolicies, which no longer exist.
    rbac: { create: false },
    serviceMonitor: {
      enabled: true,
      namespace,
      extraLabels: needs.get("metrics").scrapeLabels,
      relabelings: [{ sourceLabels: ["__meta_kubernetes_pod_node_name"], targetLabel: "node" }],
    },
  },
  pods: {
    exporter: {
      requests: "resources.requests",
      limits: "resources.limits",
      affinity: "affinity",
      tolerations: "tolerations",
      priority: "priorityClassName",
    },
  },
});
