import assert from "node:assert/strict";
import { join } from "node:path";
import { getAt } from "@isthmus/core";
import { textAt } from "../../cli/lib/charts/kubernetes.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import type { Api } from "../kits/control-plane/api.ts";
import { controllersOf, rollOut } from "../kits/control-plane/rollout.ts";
import { runSite } from "../kits/control-plane/scheduled.ts";
import { Traffic } from "../kits/control-plane/traffic.ts";
import { afterwards } from "../services/afterwards.ts";
import { requireAllParts, root } from "./default-stacks.ts";

describe("apps on a real control plane", function () {
  this.timeout(300_000);
  const undo = afterwards(this);
  let api: Api;

  before(async function () {
    const fleet = fleetOrRefuse(join(root, "config/fixtures/valid/apps"));
    const [plan] = fleet.sites;
    assert.ok(plan !== undefined);
    const site = await runSite(requireAllParts(this), { fleet, plan, root });
    undo(() => site.stop());
    ({ api } = site.cluster);
    // The NAS's provisioner is not part of the site.
    const share = { storageClassName: "nfs-client", accessModes: ["ReadWriteMany"], capacity: { storage: "10Gi" } };
    const spec = { ...share, nfs: { server: "nas", path: "/" }, claimRef: { namespace: "shop", name: "uploads" } };
    await api.apply({ apiVersion: "v1", kind: "PersistentVolume", metadata: { name: "share" }, spec });
    const waiting = (await site.settled()).filter(({ node }) => node === undefined);
    assert.deepEqual(waiting, []);
  });

  async function nodesOf(namespace: string, component = "main") {
    const pods = await api.list({ apiVersion: "v1", kind: "Pod", namespace });
    return pods
      .filter((pod) => textAt(pod, "metadata", "labels", "app.kubernetes.io/component") === component)
      .flatMap((pod) => textAt(pod, "spec", "nodeName") ?? [])
      .sort();
  }

  it("are admitted, and run where their device, their disk or their replicas require", async () => {
    assert.deepEqual(await nodesOf("home-assistant"), ["pc-2"]);
    assert.deepEqual(await nodesOf("home-assistant", "device-plugin"), ["pc-2"]);
    assert.deepEqual(await nodesOf("immich"), ["pc-3"]);
    assert.deepEqual(await nodesOf("pihole"), ["pc-2", "pc-3"]);
    assert.deepEqual(await nodesOf("beszel", "agent"), ["pc-1", "pc-2", "pc-3"]);
    assert.equal((await nodesOf("shop", "migrate")).length, 1);
  });

  if (process.env["ISTHMUS_FULL"] === "1")
    it("all finish an update", async () => {
      const apps = (await controllersOf(api)).filter((one) =>
        textAt(one, "spec", "template", "metadata", "annotations", "isthmus.dev/settings"),
      );
      assert.equal(apps.length, 15);
      assert.deepEqual(await rollOut(api, apps, 280), []);
    });

  it("lose no request during an update, which they do without the pause before a pod stops", async () => {
    const shop = (await controllersOf(api)).find(({ metadata }) => metadata.name === "shop");
    assert.ok(shop !== undefined);
    const update = () => new Traffic(api, { namespace: "shop", name: "shop" }).during(() => rollOut(api, [shop], 120));
    const answers = new Set(await update());
    assert.ok(!answers.has("lost"));
    assert.equal(answers.size, 4, "two old and two new pods answered");
    const containers = [{ ...(getAt(shop, "spec.template.spec.containers.0") as object), lifecycle: undefined }];
    await api.merge(shop, { spec: { template: { spec: { containers } } } });
    await rollOut(api, [shop], 120);
    assert.ok((await update()).includes("lost"));
  });
});
