/** What an API server has against objects. */
import type { KubernetesObject } from "../../../cli/lib/charts/kubernetes.ts";
import type { Api } from "./api.ts";
import { podOf, type ChartObject } from "./charts.ts";

/** Namespaces are made; everything else is asked about alone, so that one site leaves nothing to the next. */
export async function said(api: Api, objects: readonly KubernetesObject[]): Promise<readonly string[]> {
  const told: string[] = [];
  for (const object of objects) {
    const { kind, metadata } = object;
    const at = `${kind} ${metadata.namespace ?? ""}/${metadata.name}`;
    try {
      const { warnings } = await api.apply(object, { dryRun: kind !== "Namespace" });
      told.push(...warnings.filter((text) => !isKnown(text)).map((text) => `${at}: warning: ${text}`));
    } catch (error) {
      told.push(`${at}: ${(error as Error).message}`);
    }
  }
  return told;
}

/**
 * Namespaces warn of all that is less than `restricted`, whatever they enforce; what only a deployment knows is no certificate yet; and
 * Longhorn's definitions name a format of numbers that texts do not have.
 */
const isKnown = (warning: string): boolean =>
  /^would violate PodSecurity|^tls: failed to find any PEM data in certificate input$|^unrecognized format "int64"$/.test(
    warning,
  );

/** The same of a site's own objects, of what its charts make, and of the pods of both; with how many pods there were. */
export async function saidOfCharts(
  api: Api,
  ofCharts: readonly ChartObject[],
  own: readonly KubernetesObject[],
): Promise<{ readonly told: readonly string[]; readonly pods: number }> {
  const made = await Promise.all(ofCharts.map(({ object, namespace }) => api.within(object, namespace)));
  const beside = [...made, ...own];
  const pods = beside.flatMap((object) => podOf(object, beside) ?? []);
  // Namespaces are those of this site, with their levels.
  const ofOwn = await said(api, own);
  // What admission looks up for a pod.
  const named = beside.filter(({ kind }) => ["ServiceAccount", "PriorityClass"].includes(kind));
  for (const one of named) await api.apply(one);
  return { told: [...ofOwn, ...(await said(api, [...made, ...pods]))], pods: pods.length };
}
