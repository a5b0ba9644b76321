import { systemUpgradeController } from "@isthmus/apps";
import { below, type Finding } from "@isthmus/core";
import { clusterFindings, planCluster, type ClusterPlan } from "@isthmus/k3s";
import type { SiteModel } from "../../config/load.ts";

/** The k3s cluster of a site: which file is on which node, and who joins after whom. `names`: lines for the nodes' hosts files. */
export function planSiteCluster(
  { name, nodes, kubernetes, services, from }: SiteModel,
  names: string,
): {
  plan: ClusterPlan;
  findings: readonly Finding[];
} {
  const byController = services.some(({ service }) => service === systemUpgradeController);
  const facts = {
    name,
    nodes,
    settings: kubernetes,
    names,
    upgradedBy: byController ? ("controller" as const) : undefined,
  };
  const findings = clusterFindings(facts).map(({ about, ...finding }) => ({
    ...finding,
    at: below(from, "kubernetes", ...about.split(".")),
  }));
  return { plan: planCluster(facts), findings };
}
