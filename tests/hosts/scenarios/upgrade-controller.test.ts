/** With system-upgrade-controller as the owner of upgrades, `up` leaves the binary alone. The test does what its jobs do. */
import assert from "node:assert/strict";
import process from "node:process";

import { until } from "../../kits/lab/command.ts";
import { assertConverged, node, starts } from "../../kits/site/cluster-state.ts";
import { TestSite, versions } from "../../kits/site/test-site.ts";
import { requireThreeVersions } from "./three-versions.ts";

const units = { "server-1": "k3s", "agent-1": "k3s-agent" };

(process.env["ISTHMUS_FULL"] === "1" ? describe : describe.skip)(
  "upgrades that are left to the controller",
  function () {
    this.timeout(600_000);
    let site: TestSite;

    before(async function () {
      const known = await requireThreeVersions(this);
      site = await TestSite.create({ nodes: Object.keys(units), k3s: known });
      site.file = { ...site.file, upgradedBy: "controller" };
      await site.goesUp();
    });
    after(async () => {
      await (site as TestSite | undefined)?.destroy();
    });

    const runs = async (name: string): Promise<string> => (await node(site, name)).status.nodeInfo.kubeletVersion;

    async function restartsNothing(version: string): Promise<void> {
      const before = await starts(site);
      site.version(version);
      await site.goesUp();
      assert.deepEqual(await starts(site), before);
    }

    async function controllerUpgrades(version: string): Promise<void> {
      for (const [name, unit] of Object.entries(units)) {
        const replace = `install -m 755 "${site.file.settings.source?.folder ?? ""}/${version}/k3s" /usr/local/bin/k3s`;
        await site.host(name).ok(`${replace} && systemctl restart ${unit}`);
        await until(`${name} runs ${version}`, async () => (await runs(name).catch(() => "")) === version);
      }
    }

    it("still refuses to skip a minor version", async () => {
      site.version(versions.skipping);
      assert.match(await site.refuses(), /skips a minor version/);
    });

    it("takes a snapshot for a new version, and replaces nothing", async () => {
      await restartsNothing(versions.next);
      for (const name of Object.keys(units))
        assert.ok((await site.host(name).ok("k3s --version")).includes(versions.first));
      assert.match(await site.host("server-1").ok("k3s etcd-snapshot ls"), /before-v1/);
    });

    it("takes what the controller installed as the version that runs", async () => {
      await controllerUpgrades(versions.next);
      await restartsNothing(versions.skipping);
    });

    it("upgrades again by itself once the controller is removed", async () => {
      site.file = { ...site.file, upgradedBy: undefined };
      await site.goesUp();
      await assertConverged(site);
      assert.equal(await runs("agent-1"), versions.skipping);
    });
  },
);
