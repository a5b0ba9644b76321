import type { ReleasePlan } from "@isthmus/core";
import { charts } from "../pins.ts";
import { isSignedBySite, type Context } from "./schema.ts";

export const port = 9115;
export const authorityOf = ({ instance }: Pick<Context, "instance">): string => `${instance}-authority`;

const authorityFolder = "/authority";
/** A page that asks who comes is there. https://github.com/prometheus/blackbox_exporter/blob/v0.28.0/CONFIGURATION.md#http_probe */
const answered = [200, 201, 202, 203, 204, 205, 206, 401, 403];

export function probesRelease(context: Context): ReleasePlan {
  const { instance, namespace, args } = context;
  const trustsSite = args.pages.some((page) => isSignedBySite(context, page));
  const page = { valid_status_codes: answered, preferred_ip_protocol: "ip4" };
  const tls = { ca_file: `${authorityFolder}/ca.crt` };
  return {
    name: instance,
    namespace,
    chart: charts.blackboxExporter,
    timeout: "5m",
    ...(trustsSite ? { after: ["object/authority"] } : {}),
    values: {
      config: {
        modules: {
          // The chart's own one asks whatever it is told to, and no one needs it.
          http_2xx: null,
          ping: { prober: "icmp", timeout: "5s", icmp: { preferred_ip_protocol: "ip4" } },
          ...(args.pages.length === 0 ? {} : { page: { prober: "http", timeout: "10s", http: page } }),
          ...(trustsSite
            ? { "site-page": { prober: "http", timeout: "10s", http: { ...page, tls_config: tls } } }
            : {}),
        },
      },
      // Without it a process needs a capability to ping: https://kubernetes.io/docs/tasks/administer-cluster/sysctl-cluster/#safe-and-unsafe-sysctls
      podSecurityContext: {
        seccompProfile: { type: "RuntimeDefault" },
        sysctls: [{ name: "net.ipv4.ping_group_range", value: "0 2147483647" }],
      },
      ...(trustsSite
        ? {
            extraSecretMounts: [
              {
                name: "authority",
                mountPath: authorityFolder,
                secretName: authorityOf(context),
                defaultMode: 0o444,
                readOnly: true,
              },
            ],
          }
        : {}),
    },
    pods: {
      exporter: {
        replicas: "replicas",
        requests: "resources.requests",
        limits: "resources.limits",
        affinity: "affinity",
        tolerations: "tolerations",
        priority: "priorityClassName",
      },
    },
  };
}
