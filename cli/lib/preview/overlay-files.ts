import { tailscalePolicy, zerotierRules } from "@isthmus/overlay";
import { administration } from "../../../plan/overlay-controller.ts";
import { overlayReach } from "../../../plan/overlay-reach.ts";
import type { FleetPlan } from "../../../plan/plans.ts";

/** What the overlay itself has to be told, of all sites: they are on one. */
export function overlayFiles({ model, sites }: FleetPlan): [string, string][] {
  const found = overlayReach(sites);
  const { overlay } = model.fleet;
  switch (overlay?.provider) {
    case "tailscale":
      return [["overlay/policy.json", `${JSON.stringify(tailscalePolicy(found.sites, found.reach), null, 2)}\n`]];
    case "zerotier":
      return [
        [
          "overlay/rules.txt",
          zerotierRules(
            found.sites,
            [...found.reach, ...(overlay.controller === undefined ? [] : administration(sites))],
            overlay.controller,
          ),
        ],
      ];
    case "routed":
      return [["overlay/routes.txt", routes({ model, sites })]];
    default:
      return [];
  }
}

/** For each router, the networks that are behind the others. */
function routes({ sites }: Pick<FleetPlan, "model" | "sites">): string {
  const lines = sites.flatMap(({ site, facts }) =>
    Object.values(site.networks).flatMap(({ gateway }) =>
      gateway === undefined
        ? []
        : sites
            .filter((other) => other.facts !== facts)
            .flatMap((other) =>
              Object.values(other.site.networks).map(
                ({ cidr }) => `${facts.name}: router ${gateway} sends ${cidr} to ${other.facts.name}`,
              ),
            ),
    ),
  );
  return [...lines, ""].join("\n");
}
