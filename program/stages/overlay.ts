import { identitiesIn, overlayKey, overlayProviders, type OverlayMembers } from "@isthmus/overlay";
import { Controller, Members } from "@isthmus/overlay/components";
import type { Input, Resource } from "@pulumi/pulumi";
import type { SitePlan } from "../../plan/plans.ts";
import type { Peer } from "../peers.ts";
import { sshKeyOf, type Machines } from "./machines.ts";
import type { StageOptions } from "./options.ts";

export interface OverlayOptions extends StageOptions {
  readonly machines: Machines;
  /** How this stack's last run that ended well found its machines there. */
  readonly before?: OverlayMembers | undefined;
  /** The preparation of the machines, which may reboot them. */
  readonly prepared: readonly Resource[];
  readonly peers: readonly Peer[];
}

/** The machines of a site on the overlay. */
export interface Joined {
  readonly members: Members;
  /** The id of the network that this site made for all. Absent: another site does, or the stack file names it. */
  readonly network?: Input<string>;
}

/**
 * Brings the machines onto the overlay, if they do not join by hand. Nothing of the site comes after it, unless the site is managed over the
 * overlay alone: a cluster needs the site's own network, and what needs another site tries again by itself (docs/decisions/0032-nothing-waits-for-the-overlay.md).
 */
export function buildOverlay(
  { facts, site, overlay }: SitePlan,
  { secret, parent, machines, before, peers, prepared }: OverlayOptions,
): Joined | undefined {
  if (overlay?.join === undefined) return undefined;
  const { join: plan, controller } = overlay;
  const reached = { machines, privateKey: sshKeyOf(site, secret), after: prepared };
  const name = `${facts.name}-overlay`;
  if (overlayProviders[plan.provider].admitsBy === "key")
    return { members: new Members(name, { plan, ...reached, key: secret(overlayKey), before }, { parent }) };
  if (controller === undefined) {
    const network = peers.find((peer) => peer.site === plan.networkOf)?.values?.overlayNetwork;
    return { members: new Members(name, { plan, ...reached, network, before }, { parent }) };
  }
  const nodes = plan.nodes.map(({ node }) => node);
  const elsewhere = peers.flatMap((peer) => identitiesIn(peer.site, peer.values?.overlayIdentities ?? ""));
  const args = { plan: controller, site: facts.name, nodes, elsewhere, ...reached };
  const { network } = new Controller(`${name}-controller`, args, { parent });
  return { members: new Members(name, { plan, ...reached, network, before }, { parent }), network };
}
