/** Both sites with every service switched on, under the real engine. It takes minutes, so it runs with `--full` alone. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { must, needsPulumi } from "../kits/engine/harness.ts";
import { moreSecrets, writeEverything } from "../kits/fleets/everything.ts";
import { copyOfRepository, summary, TwoSites } from "../kits/fleets/two-sites.ts";
import { inOrder } from "../kits/in-order.ts";

const whenFull = process.env["ISTHMUS_FULL"] === "1" ? describe : (): void => undefined;

whenFull("two sites with every service", function () {
  this.timeout(1_200_000);
  inOrder(this);
  let program: ReturnType<typeof copyOfRepository>;
  let sites: TwoSites;

  before(needsPulumi);
  before(async () => {
    program = copyOfRepository();
    writeEverything(program.folder);
    sites = new TwoSites(program.folder);
    const secrets = Object.fromEntries(moreSecrets.map((name) => [`isthmus:secrets.${name}`, `canary-${name}`]));
    for (const site of [sites.a, sites.b]) {
      await sites.init(site);
      await site.configure({}, secrets);
    }
  });
  after(() => {
    sites.dispose();
    program.dispose();
  });

  it("go up from nothing, and are linked after A, B and A again", async () => {
    const { a, b, fleet } = sites;
    for (const site of [a, b, a]) must(await site.up());
    for (const site of [a, b]) assert.deepEqual((await site.outputs())["pendingLinks"], []);
    assert.deepEqual([...fleet.store.duplicates().keys()], []);
  });

  it("change nothing in a further `up`", async () => {
    for (const site of [sites.b, sites.a]) assert.deepEqual(summary(must(await site.up())), []);
  });

  it("update one release for a new version of its chart", async () => {
    const pins = join(program.folder, "components/services/delivery/pins.ts");
    const before = readFileSync(pins, "utf8");
    writeFileSync(pins, before.replace(/(name: "argo-cd",\s+version: "\d+\.\d+)\.\d+"/, '$1.99"'));
    assert.deepEqual(summary(must(await sites.a.up())), ["update argocd-argocd"]);
  });
});
