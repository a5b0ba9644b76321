import { defineService, quote, type Finding, type ServiceContext } from "@isthmus/core";
import { z } from "zod";
import { defineRule } from "../rules.ts";

const addressWithoutPoolsRule = defineRule({
  id: "address-of-no-pool",
  severity: "high",
  summary: "Addresses out of a pool are asked for where something announces pools.",
  fix: "Remove `pool` and `address`, or add `services.metallb`.",
  docs: "docs/reference/services/servicelb.md",
});

/**
 * k3s' own load balancer: a Service is reached at its own ports on the addresses of all nodes, so that each port can be had
 * once. https://docs.k3s.io/networking/networking-services#service-load-balancer
 */
export const serviceLb = defineService({
  name: "servicelb",
  summary: "ServiceLB answers for Services at the nodes' own addresses. k3s brings it.",
  schema: z.strictObject({}),
  broughtByK3s: { disabledBy: "servicelb" },
  requires: () => [],
  provides: ["loadBalancer"],
  check: poolsAskedFor,
  grants: ({ site }) => ({
    loadBalancer: () => ({ annotations: {}, addresses: site.topology.nodes.map(({ address }) => address) }),
  }),
  footprint: () => ({ workloads: [], podSecurity: "privileged", looksNamesUp: false }),
  watched: () => ({ namespace: "kube-system", names: "svclb-.+" }),
  charts: () => [],
  objects: () => [],
});

function poolsAskedFor({ claimed }: ServiceContext<unknown>): Finding[] {
  return claimed("loadBalancer")
    .filter(({ ask }) => (ask.pool ?? ask.address) !== undefined)
    .map(({ ask, by, from }) => ({
      rule: addressWithoutPoolsRule.id,
      at: from,
      problem: `${by.instance} asks for ${quote(ask.address ?? ask.pool)}, and k3s' own ServiceLB has none but the nodes' own`,
      fix: "remove both `pool` and `address`, or add `services.metallb`, which announces addresses of pools",
    }));
}
