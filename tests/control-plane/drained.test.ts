import assert from "node:assert/strict";
import { rolloutFinishes } from "../../cli/lib/charts/laws/rollout-finishes.ts";
import { readKept } from "../../cli/lib/charts/kept.ts";
import { renderedSite } from "../../cli/lib/charts/site.ts";
import { cordon, drain } from "../kits/control-plane/drain.ts";
import { disagreements } from "../kits/control-plane/placement.ts";
import { controllersOf, nameOf, rollOut } from "../kits/control-plane/rollout.ts";
import type { RunningSite } from "../kits/control-plane/scheduled.ts";
import { inOrder } from "../kits/in-order.ts";
import { afterwards } from "../services/afterwards.ts";
import { budgets, fleet, root, runDefaultSite } from "./default-stacks.ts";

const [plan] = fleet.sites;
assert.ok(plan !== undefined);

describe("a node that is drained, and a workload that is changed", function () {
  this.timeout(300_000);
  inOrder(this);
  const undo = afterwards(this);
  let site: RunningSite;

  before(async function () {
    site = await runDefaultSite(this, plan);
    undo(() => site.stop());
    await site.settled();
  });

  // The law drain-finishes says so of every budget, by its text alone.
  for (const { name } of plan.facts.topology.nodes) {
    it(`finishes, and all is as planned once pods may come again: ${name}`, async () => {
      const { api } = site.cluster;
      assert.deepEqual(await drain(api, name, 60), []);
      await cordon(api, name, false);
      assert.deepEqual(disagreements(plan, budgets, await site.settled()), []);
    });
  }

  const whenFull = process.env["ISTHMUS_FULL"] === "1" ? it : (): void => undefined;

  whenFull("is rolled out to the end, each workload, as the law rollout-finishes says", async () => {
    const known = renderedSite(plan, readKept(root, plan.facts.name));
    assert.deepEqual(rolloutFinishes.breaches(known), []);
    const { api } = site.cluster;
    const all = await controllersOf(api);
    assert.ok(all.length >= 30, `${all.length} controllers`);
    assert.deepEqual(await rollOut(api, all, 120), []);
    assert.deepEqual(disagreements(plan, budgets, await site.settled()), []);
  });

  whenFull("is not where the old pod keeps the volume, and goes last", async () => {
    const kept = readKept(root, plan.facts.name);
    const monitoring = kept.releases.get("monitoring");
    assert.ok(monitoring !== undefined);
    const pods = monitoring.pods.map((one) => (one.name === "monitoring-grafana" ? { ...one, update: {} } : one));
    const releases = new Map([...kept.releases, ["monitoring", { ...monitoring, pods }]]);
    const told = rolloutFinishes.breaches(renderedSite(plan, { ...kept, releases })).map(({ at }) => at);
    assert.deepEqual(told, ["Deployment monitoring-grafana"]);

    const { api } = site.cluster;
    const grafana = (await controllersOf(api)).find(({ metadata }) => metadata.name === "monitoring-grafana");
    const on = (await site.settled()).find(({ name }) => name.startsWith("monitoring-grafana"))?.node;
    assert.ok(grafana !== undefined && on !== undefined);
    await api.merge(grafana, { spec: { strategy: { type: "RollingUpdate", rollingUpdate: null } } });
    // On the same node both pods would have it.
    await cordon(api, on, true);
    assert.deepEqual(await rollOut(api, [grafana], 15), [nameOf(grafana)]);
    await cordon(api, on, false);
    await api.merge(grafana, { spec: { strategy: { type: "Recreate", rollingUpdate: null } } });
    assert.deepEqual(await rollOut(api, [grafana], 60), []);
  });

  it("does not finish where a budget lets nobody go", async () => {
    const { api } = site.cluster;
    const pods = await site.settled();
    const on = pods.find(({ namespace, node }) => namespace === "traefik-public" && node !== undefined)?.node ?? "";
    const metadata = { name: "traefik-public", namespace: "traefik-public" };
    const pdb = { apiVersion: "policy/v1", kind: "PodDisruptionBudget", metadata };
    await api.merge(pdb, { spec: { maxUnavailable: null, minAvailable: 2 } });
    assert.match(
      (await drain(api, on, 5)).join(),
      /^traefik-public\/.*: Cannot evict pod as it would violate the pod's disruption budget/,
    );
  });
});
