/** The fleet with every service, rendered with the real charts. It takes minutes: with ISTHMUS_FULL=1 and ISTHMUS_CHART_SOURCES alone. */
import assert from "node:assert/strict";
import { getAt, UserError } from "@isthmus/core";
import { Helm } from "../../cli/lib/charts/helm.ts";
import { judge } from "../../cli/lib/charts/judge.ts";
import { textsAt, type KubernetesObject } from "../../cli/lib/charts/kubernetes.ts";
import { laws } from "../../cli/lib/charts/laws/index.ts";
import { exceptions } from "../../cli/lib/charts/notes.ts";
import { objectsOfPlan } from "../../cli/lib/charts/own-objects.ts";
import { Renderer } from "../../cli/lib/charts/render.ts";
import { renderedSite } from "../../cli/lib/charts/site.ts";
import { registerInProcess } from "../../cli/lib/preview/in-process.ts";
import type { Recorded } from "../../cli/lib/preview/recorder.ts";
import type { FleetPlan } from "../../plan/plans.ts";
import { planEverything } from "../kits/fleets/everything.ts";

const sources = process.env["ISTHMUS_CHART_SOURCES"];

/** By what is rendered, not by what footprints state. */
const hasVolume = (object: KubernetesObject): boolean =>
  object.kind === "PersistentVolumeClaim" ||
  ["spec.volumeClaimTemplates.0", "spec.storage"].some((path) => getAt(object, path) !== undefined);

/** Helm or Kubernetes would delete a volume together with its release, which nothing protects. */
const losesVolume = ({ kind, metadata, spec }: KubernetesObject): boolean =>
  kind === "PersistentVolumeClaim"
    ? textsAt(metadata, "annotations")["helm.sh/resource-policy"] !== "keep"
    : getAt(spec, "persistentVolumeClaimRetentionPolicy.whenDeleted") === "Delete";

/** `undefined`: preview refuses it, as others need the service. */
function planWithout(instance: string): FleetPlan | undefined {
  try {
    return planEverything([instance]);
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}

if (process.env["ISTHMUS_FULL"] === "1" && sources !== undefined) {
  describe("two sites with every service", function () {
    this.timeout(1_200_000);
    const renderer = new Renderer(sources, new Helm(process.env["ISTHMUS_HELM"] ?? "helm"));
    const fleet = planEverything();
    const siteA = fleet.sites[0]!;

    for (const plan of fleet.sites) {
      it(`keep every law: ${plan.facts.name}`, async () => {
        const known = await renderer.siteBeside(plan, { releases: new Map(), own: new Map() });
        assert.deepEqual(judge(renderedSite(plan, known), laws, exceptions).breaches, []);
      });
    }

    it("have no volume that goes with its release", async () => {
      const objects = [...(await renderer.objectsOf(siteA)).values()].flat();
      assert.ok(objects.some(({ kind }) => kind === "PersistentVolumeClaim"));
      assert.deepEqual(
        objects.filter(losesVolume).map(({ metadata }) => metadata.name),
        [],
      );
    });

    describe("without one service", () => {
      let registered: readonly Recorded[];
      let rendered: ReadonlyMap<string, readonly KubernetesObject[]>;
      before(async () => {
        registered = await registerInProcess(fleet, siteA);
        rendered = await renderer.objectsOf(siteA);
      });

      for (const service of siteA.services.filter(({ partOfK3s, instance }) => !partOfK3s && instance !== "links")) {
        it(`are refused, or lose no volume but by deleting something protected: ${service.instance}`, async () => {
          const smaller = planWithout(service.instance);
          const objects = [
            ...objectsOfPlan(service),
            ...service.releases.flatMap(({ name }) => rendered.get(name) ?? []),
          ];
          if (smaller === undefined || !objects.some(hasVolume)) return;
          const left = new Set((await registerInProcess(smaller, smaller.sites[0]!)).map(({ urn }) => urn));
          assert.ok(registered.some(({ urn, options }) => options.protect && !left.has(urn)));
        });
      }
    });
  });
}
