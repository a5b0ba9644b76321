import {
  alertsWithRunbook,
  defineService,
  opaqueSecret,
  plainServer,
  secret,
  shapes,
  type Dashboard,
  type ObjectPlan,
  type ServiceContext,
} from "@isthmus/core";
import { z } from "zod";
import { images } from "../pins.ts";
import { exporter, labelsOf, listeningAt, scraped } from "./exporter.ts";

const port = 9221;

const schema = z.strictObject({
  hosts: z
    .array(z.union([shapes.address, shapes.hostName]))
    .min(1)
    .describe("The Proxmox hosts, by a name or address in their certificates. Their API is asked at port 8006."),
  tokenId: z
    .string()
    .regex(/^[^\s@!]+@[\w.-]+![\w.-]+$/, "an id such as prometheus@pve!metrics")
    .default("prometheus@pve!metrics")
    .describe("An API token with the role PVEAuditor. Default: prometheus@pve!metrics."),
  token: shapes.secretName.describe("The name of the secret that holds the token's value."),
  ca: z
    .string()
    .startsWith("-----BEGIN CERTIFICATE-----", "a certificate in PEM")
    .optional()
    .describe("The CA of their certificates in PEM, as in /etc/pve/pve-root-ca.pem. Default: the public CAs."),
});

type Args = z.output<typeof schema>;

/** Every host reports its whole cluster. Metrics: https://github.com/prometheus-pve/prometheus-pve-exporter/blob/v3.10.0/README.rst */
const storageUsed = 'max by (id) (pve_disk_usage_bytes{id=~"storage/.*"} / pve_disk_size_bytes)';

const alerts = alertsWithRunbook("hardware.md#proxmox", [
  {
    alert: "ProxmoxNotAnswering",
    expr: 'max by (proxmox) (up{proxmox!=""}) == 0',
    for: "5m",
    severity: "warning",
    summary: "The API of {{ $labels.proxmox }} cannot be read",
  },
  {
    alert: "ProxmoxHostDown",
    expr: 'min by (id) (pve_up{id=~"node/.*"}) == 0',
    for: "5m",
    severity: "critical",
    summary: "{{ $labels.id }} has dropped out of the Proxmox cluster",
  },
  {
    alert: "ProxmoxGuestStopped",
    expr: "max by (id) (pve_up) == 0 and on (id) pve_onboot_status == 1",
    for: "15m",
    severity: "warning",
    summary: "{{ $labels.id }} starts at boot, but is not running",
  },
  {
    alert: "ProxmoxStorageFull",
    expr: `${storageUsed} > 0.9`,
    for: "15m",
    severity: "critical",
    summary: "{{ $labels.id }} is {{ $value | humanizePercentage }} full",
  },
]);

const dashboard: Dashboard = {
  name: "proxmox",
  title: "Proxmox",
  panels: [
    { title: "CPU", unit: "percentunit", lines: { "{{id}}": "max by (id) (pve_cpu_usage_ratio)" } },
    { title: "Memory", unit: "bytes", lines: { "{{id}}": "max by (id) (pve_memory_usage_bytes)" } },
    { title: "Storage", unit: "percentunit", lines: { "{{id}}": storageUsed } },
  ],
};

/** Reads the Proxmox API for Prometheus. */
export const proxmoxExporter = defineService<Args>({
  name: "proxmox-exporter",
  summary: "Metrics and alerts for Proxmox hosts, their guests and their storage.",
  schema,
  requires: () => [],
  claims: (context) => {
    const asks = context.args.hosts.map((target) => ({
      parameters: { target, cluster: "1", node: "1" },
      labels: { proxmox: target },
    }));
    return scraped(context, { port, path: "/pve", asks });
  },
  provides: [],
  footprint: (context) => ({
    workloads: [{ ...exporter(context, port), requests: { memory: "64Mi", cpu: "20m" } }],
    podSecurity: "restricted",
  }),
  alerts: () => alerts,
  dashboard,
  charts: () => [],
  objects,
});

/** Since 3.13, Python refuses a CA without a key usage, such as that of many Proxmox clusters. Chain and name are still verified. */
const acceptOlderCa = "import ssl\nssl.VERIFY_X509_STRICT = 0\n";

function objects(context: ServiceContext<Args>): ObjectPlan[] {
  const { instance: name, args } = context;
  const [user, tokenName] = args.tokenId.split("!");
  const env = [
    { name: "PVE_USER", value: user },
    { name: "PVE_TOKEN_NAME", value: tokenName },
    { name: "PVE_TOKEN_VALUE", valueFrom: { secretKeyRef: { name, key: "token" } } },
    ...(args.ca === undefined
      ? []
      : [
          { name: "REQUESTS_CA_BUNDLE", value: "/config/ca.crt" },
          { name: "PYTHONPATH", value: "/config" },
        ]),
  ];
  return [
    opaqueSecret(context, { id: "token", name, data: { token: secret(args.token) } }),
    ...plainServer(context, {
      workload: "exporter",
      name,
      labels: labelsOf(context),
      user: 65_534,
      after: ["object/token"],
      ...(args.ca === undefined ? {} : { config: { "ca.crt": args.ca, "sitecustomize.py": acceptOlderCa } }),
      // Gunicorn's workers need a temporary file.
      scratch: { path: "/tmp", size: "16Mi" },
      container: {
        image: images.pveExporter,
        args: [`--web.listen-address=0.0.0.0:${port}`],
        env,
        ...listeningAt(port),
      },
    }),
  ];
}
