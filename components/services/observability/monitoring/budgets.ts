import type { Alert, Dashboard } from "@isthmus/core";

// Names and labels: kubernetes-resources.yaml and k8s.rules.*.yaml among the rules of kube-prometheus-stack.
type Resource = "memory" | "cpu";

const allocatable = (resource: Resource): string =>
  `max by (node) (kube_node_status_allocatable{resource="${resource}",site=""})`;

/** Pods that have finished keep their series, but take no room. */
const requested = (resource: Resource): string =>
  `sum by (node) (kube_pod_container_resource_requests{resource="${resource}",node!="",site=""} and on (namespace, pod) kube_pod_status_phase{phase=~"Pending|Running",site=""} == 1)`;

const byNode = (ofContainers: string): string =>
  `sum by (node) (${ofContainers} * on (namespace, pod) group_left (node) topk by (namespace, pod) (1, kube_pod_info{node!="",site=""}))`;

const containers = '{container!="",site=""}';
const used = {
  memory: byNode(`container_memory_working_set_bytes${containers}`),
  cpu: byNode(`rate(container_cpu_usage_seconds_total${containers}[$__rate_interval])`),
};

/** Preview adds up requests. This fires when they were too small for that sum to be trusted. */
export const budgetAlert: Alert = {
  alert: "NodeOverBudget",
  expr: `${used.memory} / ${allocatable("memory")} > 0.9 and ${used.memory} > ${requested("memory")}`,
  for: "15m",
  labels: { severity: "warning" },
  annotations: {
    summary: "Pods on {{ $labels.node }} use {{ $value | humanizePercentage }} of its memory, more than they request",
    description:
      "The dashboard Applications shows which ones. Raise their memory in the stack file: preview then says whether they still fit.",
    runbook_url: "docs/guide/alerts.md#nodes",
  },
};

/** What preview's budgets predict, as it is in the running cluster. */
export const budgetDashboard: Dashboard = {
  name: "budgets",
  title: "Node budgets",
  panels: (["memory", "cpu"] as const).flatMap((resource) =>
    Object.entries({ requested: requested(resource), used: used[resource] }).map(([what, amount]) => ({
      title: `${{ memory: "Memory", cpu: "CPU" }[resource]} ${what}, of what the node has for pods`,
      unit: "percentunit" as const,
      lines: { "{{node}}": `${amount} / ${allocatable(resource)}` },
    })),
  ),
};
