import { chartShape, defineService, shapes, type CniPort } from "@isthmus/core";
import { z } from "zod";

const schema = z.strictObject({
  chart: chartShape.describe(
    "The CNI's Helm chart; its values stand under `values`. It has to enforce NetworkPolicies, or nothing does.",
  ),
  ports: z
    .array(z.string().regex(/^[1-9]\d{0,4}\/(tcp|udp)$/, "a port with its protocol, such as 8472/udp"))
    .optional()
    .describe(
      "Ports that it uses between nodes, for the firewall and the checks before installation. Default: not known, so nodes reach every port of one another.",
    ),
  nodesComeFrom: z
    .array(shapes.cidr("10.0.20.0/24"))
    .min(1)
    .optional()
    .describe(
      "Networks that nodes come from when they connect to pods, if its NetworkPolicies can match nodes by address. Default: not known, so every pod may call webhooks.",
    ),
});

/** A CNI that Isthmus knows nothing about but what the stack file says. */
export const ownCni = defineService<z.infer<typeof schema>>({
  name: "own-cni",
  summary: "A CNI of your own choice, such as Cilium, in place of flannel: k3s installs its chart.",
  schema,
  installedByK3s: {},
  requires: () => [],
  provides: ["cni"],
  offers: ({ args: { chart, ports, nodesComeFrom } }) => ({
    cni: { name: chart.name, ports: ports?.map(portOf), nodesComeFrom },
  }),
  footprint: () => ({
    workloads: [],
    podSecurity: "privileged",
    looksNamesUp: false,
    notStated: "what a chart of your own installs is not known here",
  }),
  // Named after the chart, not the instance: a release of another name would uninstall this one.
  charts: ({ namespace, args: { chart } }) => [
    { name: chart.name, namespace, chart, values: {}, pods: {}, timeout: "10m" },
  ],
  objects: () => [],
});

const portOf = (written: string): CniPort => ({
  port: Number.parseInt(written),
  protocol: written.endsWith("/udp") ? "udp" : "tcp",
});
