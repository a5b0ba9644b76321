/** The two sites with every service, and all that their real charts make. With `--full` and `ISTHMUS_CHART_SOURCES` alone. */
import assert from "node:assert/strict";
import { manifestsOf } from "../../cli/lib/charts/k3s-objects.ts";
import { chartObjects, chartsAreAtHand } from "../kits/control-plane/charts.ts";
import { startCluster } from "../kits/control-plane/cluster.ts";
import { define, definitionsOf } from "../kits/control-plane/crds.ts";
import { plugGraphicsCards } from "../kits/control-plane/devices.ts";
import { registeredObjects } from "../kits/control-plane/registered.ts";
import { saidOfCharts } from "../kits/control-plane/said.ts";
import { settingsOf } from "../kits/control-plane/site.ts";
import { planEverything } from "../kits/fleets/everything.ts";
import { requireAllParts, root } from "./default-stacks.ts";

/** Charts are rendered for the site's Kubernetes, 1.35, which has this field. The API server here is 1.34. */
const tooNew = /^CSIDriver .*serviceAccountTokenInSecrets: field not declared/;

if (process.env["ISTHMUS_FULL"] === "1" && chartsAreAtHand) {
  describe("a real API server, asked about a site with every service", function () {
    this.timeout(900_000);
    const fleet = planEverything();

    for (const plan of fleet.sites) {
      it(`takes every object and every pod: ${plan.facts.name}`, async function () {
        const files = requireAllParts(this);
        const own = [...manifestsOf(plan), ...(await registeredObjects(fleet, plan))];
        const ofCharts = await chartObjects(plan, root);
        const made = ofCharts.map(({ object }) => object);
        const brought = made.filter(({ kind }) => kind === "CustomResourceDefinition");
        const others = definitionsOf([...own, ...made]).filter(
          (one) => !brought.some(({ metadata }) => metadata.name === one.metadata.name),
        );
        const cluster = await startCluster(files, settingsOf(plan));
        try {
          await define(cluster.api, [...brought, ...others]);
          await plugGraphicsCards(cluster.api);
          const rest = ofCharts.filter(({ object }) => !brought.includes(object));
          const { told, pods } = await saidOfCharts(cluster.api, rest, own);
          assert.deepEqual(
            told.filter((one) => !tooNew.test(one)),
            [],
          );
          assert.ok(pods >= 80, `${pods} pods`);
        } finally {
          await cluster.stop();
        }
      });
    }
  });
}
