import { below, type Finding } from "@isthmus/core";
import type { SiteModel } from "../../config/load.ts";
import type { ServicePlan } from "../service-plans.ts";
import { defineRule } from "../rules.ts";

const k3sPartTwiceRule = defineRule({
  id: "k3s-part-twice",
  severity: "high",
  summary: "k3s' own parts do not do what a service does.",
  fix: "Add the part to `kubernetes.disable`, or remove the service.",
  docs: "docs/reference/site.md#kubernetes",
});

const k3sPartMissingRule = defineRule({
  id: "k3s-part-missing",
  severity: "high",
  summary: "Parts of k3s that are used are not disabled.",
  fix: "Take the part out of `kubernetes.disable`.",
  docs: "docs/reference/site.md#kubernetes",
});

/** k3s' own components: services that need one, and services that do the same work. */
export function checkK3sParts(
  site: Pick<SiteModel, "kubernetes" | "from">,
  services: readonly ServicePlan[],
): Finding[] {
  const added = services.filter(({ partOfK3s }) => !partOfK3s);
  const { disable } = site.kubernetes;
  const at = below(site.from, "kubernetes", "disable");
  const rivals = (capability: (name: string) => boolean): string[] =>
    added.filter(({ offers }) => Object.keys(offers).some(capability)).map(({ instance }) => instance);
  const named = added
    .filter(({ footprint }) => footprint.workloads.length > 0 && footprint.looksNamesUp !== false)
    .map(({ instance }) => instance);
  const [balancers, ingresses] = [
    rivals((name) => name === "loadBalancer"),
    rivals((name) => name.startsWith("ingress/")),
  ];
  const twice = (part: "servicelb" | "traefik", rival: readonly string[], problem: string): Finding[] =>
    disable.includes(part) || rival.length === 0
      ? []
      : [
          {
            rule: k3sPartTwiceRule.id,
            at,
            problem,
            fix: `add \`${part}\` to \`kubernetes.disable\`, or remove ${rival.map((name) => `\`services.${name}\``).join(" and ")}`,
          },
        ];
  return [
    ...disabledTraefik(site, services),
    ...(disable.includes("coredns") && named.length > 0
      ? [
          {
            rule: k3sPartMissingRule.id,
            at,
            problem: `kubernetes.disable has "coredns", and pods of ${named.join(", ")} look up names: nothing would answer them`,
            fix: "take `coredns` out of `kubernetes.disable`",
          },
        ]
      : []),
    // Both would write the address of a Service of type LoadBalancer: https://docs.k3s.io/networking/networking-services#service-load-balancer
    ...twice(
      "servicelb",
      balancers,
      `k3s' own ServiceLB is not in kubernetes.disable (${shown(disable)}), and ${balancers.join(", ")} assigns addresses to the same Services`,
    ),
    // k3s' own is told of no class, and then takes IngressRoutes of every one:
    // https://doc.traefik.io/traefik/reference/install-configuration/providers/kubernetes/kubernetes-crd/ (ingressClass).
    ...twice(
      "traefik",
      ingresses,
      `k3s' own Traefik is not in kubernetes.disable (${shown(disable)}): it takes an address, and also serves the routes of ${ingresses.join(", ")} there, private ones too`,
    ),
  ];
}

function disabledTraefik(
  { kubernetes: { disable } }: Pick<SiteModel, "kubernetes">,
  services: readonly ServicePlan[],
): Finding[] {
  return services
    .filter(({ partOfK3s, offers }) => partOfK3s && "ingress/private" in offers && disable.includes("traefik"))
    .map(({ instance, from }) => ({
      rule: k3sPartMissingRule.id,
      at: from,
      problem: `kubernetes.disable has "traefik", so k3s does not install what ${instance} configures`,
      fix: `set \`kubernetes.disable\` to \`[${disable.filter((part) => part !== "traefik").join(", ")}]\``,
    }));
}

const shown = (disable: readonly string[]): string => JSON.stringify(disable);
