import { below, hostsOfRoute, isInZone, keyText, quote, type Finding } from "@isthmus/core";
import { defineRule } from "../rules.ts";
import { challengeZones } from "./challenges.ts";
import { routesOf } from "./routes.ts";
import type { Context } from "./schema.ts";

const publicWithoutCertificatesRule = defineRule({
  id: "public-without-certificates",
  severity: "high",
  summary: "Public routes have certificates that browsers trust.",
  fix: "Set `services.cert-manager.acme`.",
  docs: "docs/reference/services/cert-manager.md",
});

const publicWithoutAuthenticationRule = defineRule({
  id: "public-without-authentication",
  severity: "critical",
  summary: "Stack files say who asks for a password on public routes.",
  fix: "Set `authentication` to `{ users: SECRET }`, or to `by-backends` where every application has a login.",
  docs: "docs/reference/services/traefik.md",
  needsWhole: [],
});

const routeWithoutLoginRule = defineRule({
  id: "route-without-login",
  severity: "critical",
  summary: "Applications without a login are behind an ingress that asks for a password.",
  fix: "Set `authentication` of Traefik to `{ users: SECRET }`, or remove the route.",
  docs: "docs/reference/services/traefik.md",
});

const publicHostOutsideZonesRule = defineRule({
  id: "public-host-outside-zones",
  severity: "high",
  summary: "Public names are in zones that public certificates are issued for.",
  fix: "Choose a name in one of these zones, or add its zone to `services.cert-manager.acme.cloudflare.zones`.",
  docs: "docs/reference/services/cert-manager.md",
});

export function check(context: Context): Finding[] {
  const { args, needs, from } = context;
  const ofRoutes = [...outsideZones(context), ...withoutLogin(context)];
  if (args.exposure === "private") return ofRoutes;
  const findings: Finding[] = [];
  if (needs.get("certificates").publicIssuer === undefined) {
    findings.push({
      rule: publicWithoutCertificatesRule.id,
      at: below(from, "exposure"),
      problem: 'exposure is "public", and the site has no issuer of certificates that browsers trust',
      fix: "set `services.cert-manager.acme`: with certificates of the site's own CA, people would learn to ignore warnings",
    });
  }
  if (args.authentication === undefined) {
    findings.push({
      rule: publicWithoutAuthenticationRule.id,
      at: below(from, "authentication"),
      problem: 'exposure is "public", and nothing says whether Traefik or the applications ask for a password',
      fix: "set `authentication` to `{ users: SECRET }`, or to `by-backends` where every application has a login",
    });
  }
  return [...findings, ...ofRoutes];
}

/** Nobody would ask for a password: neither the application nor its ingress. */
function withoutLogin(context: Context): Finding[] {
  const { instance, args } = context;
  if (typeof args.authentication === "object") return [];
  return routesOf(context)
    .filter(({ hasLogin }) => !hasLogin)
    .map(({ host, from }) => ({
      rule: routeWithoutLoginRule.id,
      at: from,
      problem: `${quote(host)} leads to an application without a login, and ${instance} asks for no password: anybody who reaches it can do everything there`,
      fix: `set ${keyText(below(context.from, "authentication"))} to \`{ users: SECRET }\`, or remove ${keyText(from)}`,
    }));
}

/** A public name outside the zones of the public issuer would wait for its certificate for ever. */
function outsideZones(context: Context): Finding[] {
  const { args, needs } = context;
  const byDns = needs.get("certificates").publicZones;
  if (args.exposure === "private" || byDns === undefined) return [];
  const names = [
    ...routesOf(context).flatMap((route) => hostsOfRoute(route).map((host) => ({ host, from: route.from }))),
    ...(args.gateway?.hosts ?? []).map((host, index) => ({
      host,
      from: below(context.from, "gateway", "hosts", index),
    })),
  ];
  return names.flatMap(({ host, from }) => {
    const zones = host.startsWith("*.") ? byDns : [...byDns, ...challengeZones(context)];
    if (zones.some((zone) => isInZone(host, zone))) return [];
    return {
      rule: publicHostOutsideZonesRule.id,
      at: from,
      problem: `${quote(host)} is in none of the zones that public certificates are issued for: ${zones.join(", ") || "none"}${limitsOfHttp01(context)}`,
      fix: `set ${keyText(from)} to a name in one of these zones, or add its zone to \`services.cert-manager.acme.cloudflare.zones\``,
    };
  });
}

function limitsOfHttp01({ needs }: Context): string {
  const { http01 } = needs.get("certificates");
  return http01 === undefined
    ? ""
    : ` (HTTP-01 is set up for ${quote(http01.ingress)}, and covers neither wildcards nor tunnels)`;
}
