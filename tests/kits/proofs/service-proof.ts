import assert from "node:assert/strict";
import type { ServiceContext, Service, Workload } from "@isthmus/core";
import { isLeftOut } from "./chart-data.ts";
import {
  checkObject,
  checkRelease,
  provePlacement,
  renderService,
  withoutCharts,
  withoutKubernetes,
} from "./chart-values.ts";

/** A stack file may choose one for any service whose pods have no class of their own. */
const withPriority =
  ({ priority }: Service) =>
  (workload: Workload): Workload => ({ ...workload, priority: priority === "system" ? priority : "high" });

/**
 * Tests that hold for every service: its charts take its values, its kinds take its objects, and its footprint reaches
 * both. `contexts` are ways to configure it, by what they are about.
 */
export function itFits(service: Service, contexts: Readonly<Record<string, () => ServiceContext<unknown>>>): void {
  for (const [about, context] of Object.entries(contexts)) {
    it(`sets only what its charts and kinds know (${about})`, function () {
      const missing = withoutCharts ?? withoutKubernetes;
      if (missing !== undefined) {
        console.log(`        skipped: ${missing}`);
        this.skip();
      }
      const { releases, objects } = renderService(service, context(), withPriority(service));
      if (releases.some(({ plan }) => isLeftOut(plan.chart.name))) this.skip();
      const problems = [
        ...releases.flatMap(({ plan, values }) => checkRelease(plan, values)),
        ...objects.flatMap(({ manifest }) => checkObject(manifest)),
      ];
      assert.deepEqual(problems, []);
    });

    it(`places all that its footprint states (${about})`, () => {
      provePlacement(service, context);
      renderService(service, context(), withPriority(service));
    });
  }
}
