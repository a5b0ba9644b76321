import { z } from "zod";
import { shapes } from "../shapes.ts";
import { defineCapability } from "./define.ts";

interface MetricsOffer {
  /** Labels that a ServiceMonitor or ScrapeConfig must carry to be seen. */
  readonly scrapeLabels: Readonly<Record<string, string>>;
  readonly namespace: string;
}

const ask = z.strictObject({
  parameters: z
    .record(z.string(), z.string())
    .describe("Parameters of the request, such as { module: if_mib, target: 10.0.0.2 }."),
  labels: z
    .record(z.string().regex(/^[a-zA-Z_]\w*$/, "a label's name, such as switch"), z.string())
    .default({})
    .describe("Labels that the measurements get, so that one can be told from another. Default: none."),
});

const target = z.strictObject({
  pods: shapes.labels.describe("Labels of the pods that are measured, all of them."),
  port: z.int().min(1).max(65_535).describe("The port of the pods that answers with measurements."),
  path: z.string().startsWith("/").default("/metrics").describe("Where they answer. Default: /metrics."),
  asks: z
    .array(ask)
    .min(1)
    .optional()
    .describe(
      "What they are asked one by one, if they measure something else, such as a switch or a page. Default: once, without parameters.",
    ),
});

const alert = z.strictObject({
  alert: z
    .string()
    .regex(/^[A-Z][A-Za-z0-9]*$/, "a name such as QueueIsFull")
    .describe("The alert's name."),
  expr: z.string().min(1).describe("It fires while this PromQL expression has a result."),
  for: shapes.duration.default("5m").describe("For how long it must have one. Default: 5m."),
  severity: z.enum(["info", "warning", "critical"]).default("warning").describe("How bad it is. Default: warning."),
  summary: z.string().min(1).describe("What a person reads first."),
  description: z.string().default("").describe("What it means and what to do. Default: nothing more."),
  runbook: z
    .string()
    .regex(/^(https?:\/\/|docs\/)\S+$/, "a URL, or a path in this repository such as docs/photos.md#queue")
    .optional()
    .describe("Where it is written what to do: a URL, or a path below docs/ of this repository. Default: nowhere."),
});

const claim = z.strictObject({
  targets: z.array(target).default([]).describe("Pods that are measured. Default: none."),
  alerts: z.array(alert).default([]).describe("What a person is told of. Default: nothing."),
  dashboards: z
    .record(shapes.name, z.record(z.string(), z.unknown()))
    .default({})
    .describe("Grafana dashboards by name, as Grafana exports them. Default: none."),
});

/** What other sites read of it. */
export interface MetricsExport {
  readonly endpoint: string;
  readonly ca: unknown;
  readonly user: string;
  readonly password: unknown;
}

/** What other sites read to ask for measurements of years. */
export interface HistoryExport {
  readonly endpoint: string;
  readonly ca: unknown;
  /** By what this site is known where it asks. */
  readonly asker: { readonly ca: unknown };
}

const offer: MetricsOffer = { scrapeLabels: { release: "prometheus" }, namespace: "monitoring" };

/** Measurements of pods, with the alerts and dashboards that are made of them. */
export const metrics = defineCapability({
  name: "metrics",
  summary: "measurements, alerts and dashboards",
  claim,
  example: {
    offer,
    claim: {
      targets: [{ pods: { app: "paperless" }, port: 8000, path: "/metrics" }],
      alerts: [],
      dashboards: {},
    },
    grant: {},
  },
});
