import { below, type Finding } from "@isthmus/core";
import { clusterFindings, planCluster, type ClusterPlan, type InstalledCni } from "@isthmus/k3s";
import type { SiteModel } from "../../config/load.ts";
import { installedCniOf } from "../cni.ts";
import { plain } from "../plain.ts";
import type { ServicePlan } from "../service-plans.ts";

interface Around {
  /** Lines for the nodes' hosts files. */
  readonly names: string;
  readonly services: readonly ServicePlan[];
  readonly chartMirror: string | undefined;
}

/** The k3s cluster of a site: which file is on which node, and who joins after whom. */
export function planSiteCluster(
  { name, nodes, kubernetes, from }: SiteModel,
  { names, services, chartMirror }: Around,
): {
  plan: ClusterPlan;
  findings: readonly Finding[];
} {
  const byController = services.some(({ traits }) => traits?.upgradesK3s === true);
  const facts = {
    name,
    nodes,
    settings: kubernetes,
    names,
    cni: installedCni(services, chartMirror),
    upgradedBy: byController ? ("controller" as const) : undefined,
  };
  const findings = clusterFindings(facts).map(({ about, ...finding }) => ({
    ...finding,
    at:
      about === undefined
        ? (installedCniOf(services)?.service.from ?? from)
        : below(from, "kubernetes", ...about.split(".")),
  }));
  return { plan: planCluster(facts), findings };
}

function installedCni(services: readonly ServicePlan[], chartMirror: string | undefined): InstalledCni | undefined {
  const cni = installedCniOf(services);
  if (cni === undefined) return undefined;
  const { namespace, releases } = cni.service;
  return plain({ ...cni.offer, namespace, releases, chartMirror });
}
