import { unique } from "@isthmus/core";
import { managedFrom } from "@isthmus/firewall";
import { planController, type OverlayReach, type OverlaySettings } from "@isthmus/overlay";
import { overlayReach, thirdPlace } from "./overlay-reach.ts";
import type { SitePlan } from "./plans.ts";

/** The Kubernetes API's. */
const apiPort = 6443;

/** SSH and the Kubernetes API of sites that are managed over the overlay, too: rules that are applied must not lock out who applies them. */
export function administration(sites: readonly SitePlan[]): readonly OverlayReach[] {
  const ofWitness = sites.flatMap(({ witness }) =>
    witness === undefined ? [] : [{ at: thirdPlace, port: witness.machine.port, service: "administration" }],
  );
  const ofSites = sites.flatMap(({ facts, site: { firewall } }) => {
    const from = managedFrom(firewall);
    if (from.length > 0 && !from.includes("site") && !from.includes("overlay")) return [];
    const ssh = facts.topology.nodes.map(({ machine }) => machine?.port ?? 22);
    return [...unique(ssh), apiPort].map((port) => ({ at: facts.name, port, service: "administration" }));
  });
  return [...ofSites, ...ofWitness];
}

/** Tells the site whose machine is the overlay's controller what that hands out: it is for all sites. */
export function withController(sites: readonly SitePlan[], settings: OverlaySettings | undefined): readonly SitePlan[] {
  if (settings?.provider !== "zerotier" || settings.controller === undefined) return sites;
  const { site } = settings.controller;
  const found = overlayReach(sites);
  const controller = planController(settings, found.sites, [...found.reach, ...administration(sites)]);
  return sites.map((plan) =>
    plan.facts.name !== site || plan.overlay === undefined || controller === undefined
      ? plan
      : { ...plan, overlay: { ...plan.overlay, controller } },
  );
}
