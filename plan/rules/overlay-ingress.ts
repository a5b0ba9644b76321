import { below, claimsOf, keyText, quote, type Finding } from "@isthmus/core";
import type { SiteModel } from "../../config/load.ts";
import { defineRule } from "../rules.ts";
import type { ServicePlan } from "../service-plans.ts";

const unguardedRule = defineRule({
  id: "overlay-ingress-unguarded",
  severity: "critical",
  summary: "An ingress for the overlay cannot be reached from the site's own network.",
  fix: "Set `firewall` to `{}`.",
  docs: "docs/guide/ingress.md#on-the-overlay-only",
});

const needsStandardPortRule = defineRule({
  id: "route-needs-port-443",
  severity: "high",
  summary: "Registries and logins whose URLs have no port are served at port 443.",
  fix: "Choose an ingress with an address of its own in `use`.",
  docs: "docs/guide/ingress.md#on-the-overlay-only",
});

/** A node port answers on all addresses of a node unless its firewall confines it, and it is part of every URL. */
export function checkOverlayIngress(
  { firewall = false }: Pick<SiteModel, "firewall">,
  services: readonly ServicePlan[],
): Finding[] {
  return services.flatMap(({ instance, offers, from }) => {
    const port = offers["ingress/private"]?.overlayPort;
    if (port === undefined) return [];
    const served = services.filter(({ providers }) => providers["ingress/private"] === instance);
    const isGuarded = firewall !== false && !firewall.open.some((open) => [`${port}`, `${port}/tcp`].includes(open));
    const unguarded = {
      rule: unguardedRule.id,
      at: below(from, "overlay", "port"),
      problem: `${instance} is for the overlay only, and no firewall keeps the site's own network away from port ${port}`,
      fix:
        firewall === false
          ? "turn on the nodes' firewall: `firewall: {}`, beside `nodes`"
          : "take the port out of `firewall.open`",
    };
    return [...(isGuarded ? [] : [unguarded]), ...served.flatMap((service) => withoutPort(service, port))];
  });
}

function withoutPort({ instance, claims, offers, from }: ServicePlan, port: number): Finding[] {
  const returns = claimsOf("identity", claims).flatMap(({ ask }) => ask.redirectUris.map((uri) => new URL(uri).host));
  return claimsOf("ingress/private", claims)
    .filter(({ ask }) => "registry" in offers || "identity" in offers || returns.includes(ask.host))
    .map(({ ask, from: at }) => ({
      rule: needsStandardPortRule.id,
      at,
      problem: `${quote(ask.host)} is served at port ${port}, and a login to ${instance} sends clients to port 443`,
      fix: `choose an ingress with an address of its own in ${keyText(below(from, "use"))}`,
    }));
}
