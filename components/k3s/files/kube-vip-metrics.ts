import { alertsWithRunbook, type Dashboard } from "@isthmus/core";
import { leaseName } from "./kube-vip.ts";

// kube-vip v1.0.4 has metrics only of BGP and of Services (pkg/manager/manager.go), and neither is used here. Its lease says who has the
// address, and kube-state-metrics reports that: internal/store/lease.go, v2.20.0.

const lease = `{namespace="kube-system",lease="${leaseName}"}`;
const leaseAge = `time() - max(kube_lease_renew_time${lease})`;
/** It exits when it loses the lease. */
const restarts = 'kube_pod_container_status_restarts_total{namespace="kube-system",container="kube-vip"}';

/** Of a site whose API address kube-vip holds. */
export const kubeVipAlerts = alertsWithRunbook("alerts.md#kube-vip", [
  {
    alert: "ApiAddressNotHeld",
    expr: `${leaseAge} > 120`,
    for: "2m",
    severity: "critical",
    summary: "No server holds the address of the Kubernetes API",
  },
  {
    alert: "ApiAddressFlaps",
    expr: `sum(increase(${restarts}[1h])) > 5`,
    for: "5m",
    severity: "warning",
    summary: "kube-vip keeps restarting, and the address of the Kubernetes API moves with it",
  },
]);

/** Of the same site. */
export const kubeVipDashboard: Dashboard = {
  name: "kube-vip",
  title: "API address",
  panels: [
    {
      title: "Which server holds it",
      unit: "short",
      lines: { "{{lease_holder}}": `max by (lease_holder) (kube_lease_owner${lease})` },
    },
    { title: "Age of the lease", unit: "s", lines: { age: leaseAge } },
    { title: "Restarts in an hour", unit: "short", lines: { "{{pod}}": `increase(${restarts}[1h])` } },
  ],
};
