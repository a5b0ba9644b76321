import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { getAt, hashOf, type Values } from "@isthmus/core";
import { Helm, type HelmRelease } from "../../../cli/lib/charts/helm.ts";
import { objectsIn, type KubernetesObject } from "../../../cli/lib/charts/kubernetes.ts";
import { chartFolder } from "../../../cli/lib/charts/sources.ts";
import { charts } from "../../../components/services/networking/pins.ts";
import type { ServicePlan } from "../../../plan/service-plans.ts";

/** What the chart makes of an instance's values, as far as the program needs it. */
interface Rendered {
  readonly hash: string;
  readonly account: string;
  readonly flags: readonly string[];
  readonly objects: readonly KubernetesObject[];
}

/** For k3s' own Traefik, the pinned chart stands in for the one that k3s brings. */
function releaseOf({ releases: [release], objects, namespace }: ServicePlan): HelmRelease {
  const config = objects.find(({ manifest }) => manifest.kind === "HelmChartConfig");
  return (
    release ?? {
      name: "traefik",
      namespace,
      values: JSON.parse(String(getAt(config, "manifest.spec.valuesContent"))) as Values,
    }
  );
}

/** Read from a file, which is written again where charts are at hand (`ISTHMUS_CHART_SOURCES`). Fails if it is stale. */
export async function rendered(service: ServicePlan): Promise<Rendered> {
  const release = releaseOf(service);
  const file = join(import.meta.dirname, "rendered", `${service.instance}.json`);
  const hash = hashOf([charts.traefik.version, release.values]);
  const sources = process.env["ISTHMUS_CHART_SOURCES"];
  if (sources !== undefined) {
    const all = objectsIn(
      await new Helm(process.env["ISTHMUS_HELM"] ?? "helm").template(
        release,
        chartFolder(sources, charts.traefik),
        "1.34.3",
      ),
    );
    const flags = all.flatMap((one) => getAt(one, "spec.template.spec.containers.0.args") ?? []);
    const objects = all.filter(({ kind }) => /Service|Role|Class/.test(kind));
    writeFileSync(file, `${JSON.stringify({ hash, account: release.name, flags, objects })}\n`);
  }
  const kept = JSON.parse(readFileSync(file, "utf8")) as Rendered;
  assert.equal(kept.hash, hash, `${file} is stale: run this test with ISTHMUS_CHART_SOURCES`);
  return kept;
}
