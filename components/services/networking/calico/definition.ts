import { defineService } from "@isthmus/core";
import { z } from "zod";
import { chartNotes } from "./chart-notes.ts";
import { poolsOf } from "./pools.ts";
import { privileges } from "./privileges.ts";
import { releases } from "./releases.ts";
import { footprint, typhaPort } from "./workloads.ts";

const schema = z.strictObject({
  mtu: z
    .int()
    .min(576)
    .max(8950)
    .optional()
    .describe(
      "MTU of the pods' interfaces, in bytes: at most 50 less than the network between the nodes carries. Default: Calico takes the smallest of the node's Ethernet and Wi-Fi interfaces, less 50.",
    ),
});

/** Felix' default: https://github.com/projectcalico/calico/blob/v3.32.1/felix/config/config_params.go (VXLANPort) */
const vxlanPort = 4789;

/** Calico over VXLAN, without BGP: docs/decisions/0047-calico.md. */
export const calico = defineService<z.infer<typeof schema>>({
  name: "calico",
  summary: "Calico gives pods their addresses and enforces network policies, in place of flannel.",
  priority: "system",
  schema,
  installedByK3s: { namespace: "tigera-operator" },
  requires: () => [],
  provides: ["cni"],
  offers: ({ site }) => ({
    cni: {
      name: "calico",
      nodesComeFrom: [poolsOf(site.kubernetes.podCidr).nodes],
      ports: [
        { port: vxlanPort, protocol: "udp" },
        { port: typhaPort, protocol: "tcp" },
      ],
      // https://docs.tigera.io/calico/latest/getting-started/kubernetes/requirements#kernel-dependencies
      kernelModules: ["vxlan", "ip_set", "xt_set"],
      interfaces: ["vxlan.calico", "cali"],
    },
  }),
  footprint: ({ site }) => footprint(site),
  privileges: ({ namespace }) => privileges(namespace),
  chartNotes,
  watched: () => ({ namespace: "calico-system" }),
  charts: ({ namespace, site, args }) => releases({ namespace, podCidr: site.kubernetes.podCidr, mtu: args.mtu }),
  objects: () => [],
});
