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

  /** Takes services out of site A's stack file. */
  function remove(...instances: readonly string[]): void {
    for (const one of instances)
      sites.edit("Pulumi.site-a.yaml", ["config", "isthmus:site", "services", one], undefined);
  }
  const thingsIn = (namespace: string) => sites.thingsOf("site-a").filter((thing) => thing.includes(`/${namespace}/`));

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

  // Each service by itself is removed without the engine, in tests/charts/everything.test.ts.
  it("let go of services without data of their own", async () => {
    const leaving = ["argocd", "argo-cache", "linkerd", "litmus", "reloader", "smartctl-exporter", "wiki"];
    for (const one of leaving) assert.notDeepEqual(thingsIn(one), [], one);
    remove(...leaving);
    must(await sites.a.up());
    assert.deepEqual(leaving.flatMap(thingsIn), []);
  });

  it("refuse to remove services with data, before anything is deleted", async () => {
    const before = sites.thingsOf("site-a");
    remove("immich", "loki", "tempo", "alloy");
    const run = await sites.a.up({ preview: true });
    assert.notEqual(run.exitCode, 0);
    for (const name of ["immich-deployment-immich", "loki-namespace", "tempo-namespace"])
      assert.match(run.errors.join("\n"), new RegExp(`::${name}" cannot be deleted`));
    assert.deepEqual(sites.thingsOf("site-a"), before);
  });
});
