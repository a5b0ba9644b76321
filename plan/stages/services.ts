import type { Finding, SiteFacts } from "@isthmus/core";
import type { SiteModel } from "../../config/load.ts";
import type { DnsRecord } from "../dns-record.ts";
import { linksService } from "../links.ts";
import { withHeldLevels } from "../held-to-levels.ts";
import { withNetworkPolicies } from "../network-policies.ts";
import { withOwnOutputs } from "../own-outputs.ts";
import { plain } from "../plain.ts";
import { withPublishedNames } from "../published-names.ts";
import { checkHostPorts } from "../rules/host-ports.ts";
import { checkK3sParts } from "../rules/k3s-parts.ts";
import { checkK3sVersion } from "../rules/k3s-version.ts";
import { checkOverlayIngress } from "../rules/overlay-ingress.ts";
import { checkPlacement } from "../rules/placement.ts";
import { checkOwners } from "../rules/two-owners.ts";
import { withServedNames } from "../served-names.ts";
import type { ServicePlan, ServicePlans } from "../service-plans.ts";

/** A site with its own services planned: what other sites call them is known, what it says of other sites is not yet there. */
export interface StatedSite extends ServicePlans {
  readonly site: SiteModel;
  readonly facts: SiteFacts;
}

interface SiteServices {
  readonly plan: readonly ServicePlan[];
  readonly findings: readonly Finding[];
}

/** Names that a site is told of. */
export interface NamesToTell {
  /** Those of all sites' services, for its pods. */
  readonly known: readonly DnsRecord[];
  /** Those of the whole fleet, for its hosts and resolvers. */
  readonly all: readonly DnsRecord[];
  /** Those that it writes into zones. */
  readonly published: readonly DnsRecord[];
}

/** All that runs on a site's cluster: its own services, and what it knows of the others, each reached by those who may. */
export function planSiteServices(
  { site, facts, plans, refused, findings }: StatedSite,
  { known, all, published }: NamesToTell,
): SiteServices {
  const described = [
    ...withPublishedNames(withServedNames(plans, all), published),
    ...linksService(facts, known, site.forwards),
  ];
  const plan = plain(withNetworkPolicies(withHeldLevels(withOwnOutputs(facts.name, described))));
  const whole = plan.filter(({ instance }) => !refused.has(instance));
  return {
    plan,
    findings: [
      ...checkK3sParts(site, plan),
      ...checkOverlayIngress(site, plan),
      ...checkK3sVersion(site, plan),
      ...findings,
      ...checkPlacement(whole, facts),
      ...checkHostPorts(whole, facts),
      ...checkOwners(whole),
    ],
  };
}
