import type { Parameters } from "@isthmus/remote/script";
import type { OverlayReach, ReachedSite } from "../reach.ts";
import type { OverlaySettings } from "../schema.ts";
import { installation } from "./parameters.ts";
import { controllerRules } from "./rules.ts";

/** A place in the fleet that a machine has. */
interface Place {
  readonly site: string;
  readonly node: string;
  readonly address: string;
}

/** What the fleet's own ZeroTier controller is told. */
export interface ControllerPlan {
  readonly node: string;
  /** Who is to be in the network, of all sites. */
  readonly members: readonly Place[];
  /** Without the members: only machines know their ids. */
  readonly parameters: Parameters;
}

/** Absent where no node of the fleet is a controller. */
export function planController(
  overlay: OverlaySettings,
  sites: readonly ReachedSite[],
  reach: readonly OverlayReach[],
): ControllerPlan | undefined {
  if (overlay.provider !== "zerotier" || overlay.controller === undefined) return undefined;
  const { cidr, network, controller } = overlay;
  const { node, autoAssign: others, broadcasts, bridged = [] } = controller;
  // https://docs.zerotier.com/service/v1#tag/controller; ARP passes without broadcasts, too: node/Switch.cpp, onLocalEthernet.
  const settings = {
    // A network that a person made keeps its name.
    ...(network === undefined ? { name: "isthmus" } : {}),
    private: true,
    enableBroadcast: broadcasts !== undefined,
    // A broadcast reaches no more members than this, and 32 by default (controller/DB.cpp): as many as a /24 has.
    ...(broadcasts === undefined ? {} : { multicastLimit: 254 }),
    routes: [{ target: cidr, via: null }],
    v4AssignMode: { zt: others !== undefined },
    v6AssignMode: { zt: false, rfc4193: false, "6plane": false },
    ipAssignmentPools: others === undefined ? [] : [{ ipRangeStart: others.first, ipRangeEnd: others.last }],
    rules: controllerRules(sites, reach, controller),
  };
  const members = sites
    .filter(({ isGuest }) => !isGuest)
    .flatMap(({ site, addresses }) =>
      Object.entries(addresses).map(([name, address]) => ({ site, node: name, address })),
    );
  const fleet = members.map(nameOf);
  return {
    node,
    members,
    parameters: {
      ...installation,
      NODE: node,
      NETWORK: network ?? "",
      SETTINGS: JSON.stringify(settings),
      FLEET: fleet,
      BRIDGES: bridged.map(nameOf).join(" "),
    },
  };
}

const nameOf = ({ site, node }: Pick<Place, "site" | "node">): string => `${site}/${node}`;

/** By which id a machine is known, as its own site found it. */
export interface Identity extends Pick<Place, "site" | "node"> {
  readonly id: string;
}

/**
 * Who is let in, as `id address site/node`. `identities`: those found in this run first. What other sites told may be older: a machine that
 * became the controller has the id that the former one had.
 */
export function membersToLetIn(members: readonly Place[], identities: readonly Identity[]): readonly string[] {
  const first = identities.filter(({ id }, index) => identities.findIndex((one) => one.id === id) === index);
  return members.flatMap((member) => {
    const known = first.find((one) => nameOf(one) === nameOf(member));
    return known === undefined ? [] : [`${known.id} ${member.address} ${nameOf(member)}`];
  });
}

/** What a site tells the others of its machines, one `name id` a line. */
export const identitiesIn = (site: string, lines: string): readonly Identity[] =>
  lines.split("\n").flatMap((line) => {
    const [node = "", id = ""] = line.split(" ");
    return id === "" ? [] : [{ site, node, id }];
  });
