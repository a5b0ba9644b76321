/** Volumes that an application claims of one node's disk and of Longhorn: the real engine, in a simulated cluster. */
import assert from "node:assert/strict";
import { getAt } from "@isthmus/core";

import { disposing, must, needsPulumi } from "../kits/engine/harness.ts";
import { Homelab } from "../kits/engine/homelab.ts";

describe("volumes that an application claims", function () {
  this.timeout(300_000);
  let home: Homelab;
  before(needsPulumi);
  before(async () => {
    home = new Homelab("config/fixtures/valid/disks-of-nodes", "home");
    await home.init(["sshKey"]);
    must(await home.up());
  });
  after(disposing(() => home.fleet));

  const claim = (name: string) => home.objectOf({ kind: "PersistentVolumeClaim", name, namespace: "photos" });

  it("are a folder of the disk, on its node alone", () => {
    const name = String(getAt(claim("library"), "spec.volumeName"));
    const volume = getAt(home.objectOf({ kind: "PersistentVolume", name }), "spec");
    assert.equal(getAt(volume, "local.path"), "/mnt/hd1/photos/all");
    assert.deepEqual(getAt(volume, "nodeAffinity.required.nodeSelectorTerms.0.matchExpressions.0.values"), ["pc-1"]);
  });

  it("have a class of Longhorn with the copies, disks and nodes that were claimed", () => {
    const name = String(getAt(claim("trash"), "spec.storageClassName"));
    const parameters = getAt(home.objectOf({ kind: "StorageClass", name }), "parameters");
    const stated = ["numberOfReplicas", "dataLocality", "diskSelector", "nodeSelector"];
    assert.deepEqual(
      stated.map((key) => getAt(parameters, key)),
      ["1", "strict-local", "hdd", "floor.attic"],
    );
  });
});
