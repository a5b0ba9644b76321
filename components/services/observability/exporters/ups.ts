import { alertsWithRunbook, defineService, plainServer, shapes, type Dashboard } from "@isthmus/core";
import { z } from "zod";
import { images } from "../pins.ts";
import { exporter, labelsOf, listeningAt, scraped } from "./exporter.ts";

const port = 9199;

const schema = z.strictObject({
  server: z
    .union([shapes.address, shapes.hostName])
    .describe("The machine that runs upsd of Network UPS Tools, such as a NAS."),
  port: z.int().min(1).max(65_535).default(3493).describe("The port of upsd. Default: 3493."),
  devices: z
    .array(z.string().regex(/^[\w.-]+$/, "a name such as ups"))
    .min(1)
    .default(["ups"])
    .describe("The names of its UPS devices, as upsc -l lists them. Default: ups."),
});

/** Metrics: https://github.com/DRuggeri/nut_exporter/blob/v3.2.5/README.md */
const alerts = alertsWithRunbook("hardware.md#ups", [
  {
    alert: "UpsOnBattery",
    expr: 'max by (ups) (network_ups_tools_ups_status{flag="OB"}) == 1',
    for: "1m",
    severity: "warning",
    summary: "{{ $labels.ups }} is running on battery",
  },
  {
    alert: "UpsBatteryLow",
    expr: 'max by (ups) (network_ups_tools_ups_status{flag="LB"}) == 1',
    for: "0s",
    severity: "critical",
    summary: "The battery of {{ $labels.ups }} is almost empty",
  },
  {
    alert: "UpsBatteryWorn",
    expr: 'max by (ups) (network_ups_tools_ups_status{flag="RB"}) == 1',
    for: "15m",
    severity: "warning",
    summary: "{{ $labels.ups }} needs a new battery",
  },
  {
    alert: "UpsNotAnswering",
    expr: 'count by (ups) (up{ups!=""}) unless on (ups) network_ups_tools_ups_status',
    for: "5m",
    severity: "warning",
    summary: "The state of {{ $labels.ups }} cannot be read",
  },
]);

const dashboard: Dashboard = {
  name: "ups",
  title: "UPS",
  panels: [
    { title: "Charge", unit: "percentunit", lines: { "{{ups}}": "network_ups_tools_battery_charge / 100" } },
    { title: "Runtime left", unit: "s", lines: { "{{ups}}": "network_ups_tools_battery_runtime" } },
    { title: "Load", unit: "percentunit", lines: { "{{ups}}": "network_ups_tools_ups_load / 100" } },
  ],
};

/** Reads a NUT server for Prometheus. It shuts nothing down. */
export const upsExporter = defineService<z.output<typeof schema>>({
  name: "ups-exporter",
  summary: "Metrics and alerts for UPS devices, from a server of Network UPS Tools.",
  schema,
  requires: () => [],
  claims: (context) => {
    const { server, devices } = context.args;
    const asks = devices.map((ups) => ({ parameters: { ups }, labels: { ups: `${ups}@${server}` } }));
    return scraped(context, { port, path: "/ups_metrics", asks });
  },
  provides: [],
  footprint: (context) => ({ workloads: [exporter(context, port)], podSecurity: "restricted" }),
  alerts: () => alerts,
  dashboard,
  charts: () => [],
  objects: (context) => {
    const args = [
      `--nut.server=${context.args.server}`,
      `--nut.serverport=${context.args.port}`,
      "--nut.vars_enable=battery.charge,battery.runtime,input.voltage,ups.load,ups.status",
    ];
    const container = { image: images.nutExporter, args, ...listeningAt(port) };
    return plainServer(context, {
      workload: "exporter",
      name: context.instance,
      labels: labelsOf(context),
      user: 65_534,
      container,
    });
  },
});
