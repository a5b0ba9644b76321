import {
  alertsWithRunbook,
  below,
  defineService,
  fullName,
  singlePod,
  toMebibytes,
  type Dashboard,
  type Workload,
} from "@isthmus/core";
import { volumeFacts } from "../volume-facts.ts";
import { release } from "./release.ts";
import { ports, schema, type Args, type Context } from "./schema.ts";

/** Metrics: https://github.com/grafana/tempo/tree/v2.10.8/modules (distributor, ingester, overrides) */
const alerts = alertsWithRunbook("traces.md#alerts", [
  {
    alert: "SpansDiscarded",
    expr: "sum by (reason) (rate(tempo_discarded_spans_total[15m])) > 0",
    for: "15m",
    severity: "warning",
    summary: "Tempo discards spans: {{ $labels.reason }}",
  },
  {
    alert: "TracesNotStored",
    expr: "sum(rate(tempo_ingester_failed_flushes_total[15m])) > 0",
    for: "15m",
    severity: "warning",
    summary: "Tempo cannot write to its volume",
  },
]);

const dashboard: Dashboard = {
  name: "tempo",
  title: "Tempo",
  panels: [
    {
      title: "Spans received",
      unit: "ops",
      lines: { spans: "sum(rate(tempo_distributor_spans_received_total[$__rate_interval]))" },
    },
    {
      title: "Spans discarded",
      unit: "ops",
      lines: { "{{reason}}": "sum by (reason) (rate(tempo_discarded_spans_total[$__rate_interval]))" },
    },
  ],
};

/** The site's traces, in one process on a volume. */
export const tempo = defineService<Args>({
  name: "tempo",
  summary: "Tempo keeps the traces that applications send by OpenTelemetry, and Grafana searches them.",
  schema,
  requires: () => ["volumes"],
  provides: ["traces"],
  offers: ({ instance, namespace }) => {
    const host = fullName({ service: instance, namespace });
    return { traces: { otlp: `http://${host}:${ports.otlp}`, query: `http://${host}:${ports.query}` } };
  },
  footprint: (context) => ({ workloads: [server(context)], podSecurity: "restricted" }),
  alerts: () => alerts,
  dashboard,
  charts: (context) => [release(context)],
  objects: () => [],
});

const server = ({ instance, args, site, needs, from }: Context): Workload => ({
  ...singlePod(site.name),
  name: "server",
  controller: "StatefulSet",
  selector: { "app.kubernetes.io/name": "tempo", "app.kubernetes.io/instance": instance },
  limits: { memory: `${toMebibytes(args.memory) * 2}Mi` },
  requests: { memory: args.memory, cpu: "50m" },
  sizedBy: [below(from, "memory")],
  uses: [{ capability: "volumes", to: ["start", "read", "write"] }],
  writes: { kind: "any" },
  // Applications send traces; only Grafana, which runs beside Prometheus, reads them.
  admits: [
    { port: ports.otlp, from: ["traces"] },
    { port: ports.query, from: ["metrics"] },
  ],
  stores: {
    what: "traces",
    size: args.size,
    sizedBy: [below(from, "size")],
    backup: { none: `traces are deleted after ${args.retention} anyway` },
    ...volumeFacts(needs, { backedUp: false }),
  },
});
