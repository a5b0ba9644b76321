import assert from "node:assert/strict";
import { getAt, type Values } from "@isthmus/core";
import { checkRelease, renderService, withoutCharts } from "../../../../tests/kits/proofs/chart-values.ts";
import { contextOf } from "../../../../tests/kits/proofs/site-facts.ts";
import { charts } from "../pins.ts";
import { k3sTraefik } from "./bundled.ts";

// The HelmChartConfig itself is held to its CRD by tests/control-plane/accepted.test.ts.
describe("the values for k3s' own Traefik", () => {
  for (const args of [{}, { replicas: 1, allowedSources: ["10.0.20.0/24"] }]) {
    it(`are taken by the schema of the pinned chart, which stands in for that of k3s: ${JSON.stringify(args)}`, function () {
      if (withoutCharts !== undefined) this.skip();
      const { objects } = renderService(k3sTraefik, contextOf(k3sTraefik, { args }));
      const config = objects.find(({ manifest }) => manifest.kind === "HelmChartConfig");
      const values = JSON.parse(String(getAt(config, "manifest.spec.valuesContent"))) as Values;
      assert.deepEqual(checkRelease({ name: "traefik", chart: charts.traefik }, values), []);
    });
  }
});
