import { getAt } from "@isthmus/core";
import { listAt, textAt } from "../../cli/lib/charts/kubernetes.ts";
import { metricAlerts } from "../../components/services/secrets/vault/metrics.ts";
import { alertsFire, type Expected, type Series } from "../kits/alerts/promtool.ts";
import type { Pod } from "../kits/pods/pod.ts";
import { ask, type Reply } from "./ask.ts";
import { objectOf, siteOf } from "./default-stacks.ts";

const [endpoint] = listAt(objectOf(siteOf("site-a"), "PodMonitor", "vault"), "spec", "podMetricsEndpoints");

/** Asks a server as the PodMonitor says, without a token. */
export function scrape(pod: Pod, ca: string, port = Number(getAt(endpoint, "portNumber"))): Promise<Reply> {
  const path = `${textAt(endpoint, "path")}?format=${String(getAt(endpoint, "params.format.0"))}`;
  const servername = textAt(endpoint, "tlsConfig", "serverName") ?? "";
  return ask({ host: pod.address, port, path, ca, servername, timeout: 10_000 }, undefined);
}

/** What these servers report, with the labels that Prometheus adds. */
export async function samplesOf(pods: readonly Pod[], ca: string): Promise<ReadonlyMap<string, number>> {
  const samples = new Map<string, number>();
  for (const pod of pods) {
    const { text } = await scrape(pod, ca);
    for (const [, name, labels = "", value] of text.matchAll(/^(vault_\w+)(?:\{(.*)\})? (\S+)$/gm)) {
      const own = labels.replace(/\bnamespace=/, "exported_namespace=");
      samples.set(`${name}{namespace="vault",pod="${pod.spec.name}",${own}}`, Number(value));
    }
  }
  return samples;
}

/** Compares which alerts fire where servers report `before` for five minutes, and `after` from then on. */
export function firing(
  [before, after]: readonly [ReadonlyMap<string, number>, ReadonlyMap<string, number>],
  expected: readonly Expected[],
): void {
  const series: Series = Object.fromEntries(
    [...after]
      .filter(([, value]) => Number.isInteger(value))
      .map(([name, value]) => [name, `${before.get(name) ?? value}x5 ${value}x30`]),
  );
  alertsFire({ rules: metricAlerts }, series, expected);
}
