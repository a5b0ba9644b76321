import { UserError } from "@isthmus/core";
import type { FleetPlan } from "../../../plan/plans.ts";
import { UsageError } from "../exit.ts";
import type { ControllerHost } from "./move.ts";

export type Place = Pick<ControllerHost, "site" | "node">;

/** Where the stack files say that the controller is. */
export function controllerOf({ model: { fleet } }: FleetPlan): Place {
  if (fleet.overlay?.provider === "zerotier" && fleet.overlay.controller !== undefined) return fleet.overlay.controller;
  throw new UserError("No node of this fleet is a ZeroTier controller: Pulumi.yaml has no overlay.controller.");
}

/** Where the lost node has left the stack files, they name its successor already. */
export function checkMove(fleet: FleetPlan, { site, node }: Place, lost: boolean): void {
  const all = fleet.model.sites.flatMap(({ name, nodes }) => nodes.map((one) => `${name} ${one.name}`));
  if (!all.includes(`${site} ${node}`))
    throw new UsageError(`There is no node "${node}" at "${site}"; there are: ${all.join(", ")}.`);
  const present = controllerOf(fleet);
  if (!lost && present.site === site && present.node === node)
    throw new UserError(`overlay.controller names ${node} already. Change it after the move, not before.`);
}

/** Both machines lose their addresses on the overlay midway: nothing may depend on those to reach either. */
export function checkWaysIn({ sites }: FleetPlan, hosts: readonly ControllerHost[]): void {
  const planOf = (site: string) => sites.find(({ facts }) => facts.name === site);
  const going = hosts.flatMap(
    ({ site, node }) => planOf(site)?.overlay?.members.filter((one) => one.node === node) ?? [],
  );
  for (const { site, node, access } of hosts) {
    const way = [access.hosts[node]?.host, access.hosts[node]?.proxy?.host, planOf(site)?.firewall?.over?.[node]];
    const cut = going.find(({ address }) => way.includes(address));
    if (cut === undefined) continue;
    throw new UserError(
      `${node} is reached by way of ${cut.address}, which ${cut.node} loses during the move. Nothing was changed. ` +
        `Reach it by its site's own network first: firewall.management and nodes.${node}.machine.address in Pulumi.${site}.yaml.`,
    );
  }
}
