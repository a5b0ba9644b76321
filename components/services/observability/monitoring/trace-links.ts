import type { Values } from "@isthmus/core";

// Grafana expands variables in provisioning files, so `$$` stands for `$`.
// https://grafana.com/docs/grafana/latest/datasources/tempo/configure-tempo-data-source/

/** A trace's id in a line of logfmt or JSON becomes a link. */
export const linksFromLogs: Values = {
  derivedFields: [
    {
      name: "Trace",
      datasourceUid: "traces",
      matcherRegex: String.raw`[tT]race_?[iI][dD]\W{1,4}([0-9a-f]{32})`,
      url: "$${__value.raw}",
    },
  ],
};

const ofItsPod = {
  tags: [
    { key: "k8s.namespace.name", value: "namespace" },
    { key: "k8s.pod.name", value: "pod" },
  ],
  spanStartTimeShift: "-5m",
  spanEndTimeShift: "5m",
};

/** A span links to the metrics and logs of its pod. */
export const linksFromTraces = ({ hasLogs }: { readonly hasLogs: boolean }): Values => ({
  ...(hasLogs ? { tracesToLogsV2: { ...ofItsPod, datasourceUid: "logs" } } : {}),
  tracesToMetrics: {
    ...ofItsPod,
    datasourceUid: "prometheus",
    queries: [
      { name: "CPU", query: 'sum(rate(container_cpu_usage_seconds_total{$$__tags,container!=""}[5m]))' },
      { name: "Memory", query: 'sum(container_memory_working_set_bytes{$$__tags,container!=""})' },
    ],
  },
});
