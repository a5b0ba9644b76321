/** What backup jobs are told from the state: the real engine, in a simulated cluster. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { getAt } from "@isthmus/core";
import { disposing, must, needsPulumi } from "../kits/engine/harness.ts";
import { Homelab } from "../kits/engine/homelab.ts";

const database = `      cert-manager: {}
      cloudnative-pg: { clusters: { main: { instances: 1, backup: { test: {} } } } }
`;

describe("backup jobs", function () {
  this.timeout(300_000);
  let home: Homelab;
  before(needsPulumi);
  after(disposing(() => home.fleet));

  it("keep the time of the first deployment and the name of the archive when their objects are lost", async () => {
    home = new Homelab("config/fixtures/valid/backed-up-application", "home");
    const file = join(home.folder, "Pulumi.home.yaml");
    writeFileSync(file, readFileSync(file, "utf8").replace(/^ {6}pg: .*\n/m, database));
    await home.init(["sshKey", "storeKey", "storeSecret", "visitsPassword", "backupPassword"]);
    const began = Date.now() - 1000;
    must(await home.up());
    const ofDatabase = (kind: string, name: string) => home.objectOf({ kind, name, namespace: "cloudnative-pg" });
    const told = () => ({
      since: home.entriesOf("photos", "photos-backup-store")["first-deployed"] ?? "",
      archive: getAt(
        ofDatabase("CronJob", "main-restore-test"),
        "spec.jobTemplate.spec.template.spec.initContainers.0.env.0.value",
      ),
    });
    const first = told();
    assert.match(first.since, /^[\d-]{10}T[\d:]{8}Z$/);
    assert.ok(Date.parse(first.since) >= began, first.since);
    assert.match(String(first.archive), /^main-\d{8}-\d{6}$/);
    assert.equal(first.archive, getAt(ofDatabase("Cluster", "main"), "spec.plugins.0.parameters.serverName"));

    const { store } = home.fleet;
    for (const { key } of store.list("kubernetes"))
      if (/photos-backup-store|main-restore-test/.test(key.join("/"))) store.remove(key);
    assert.throws(told, /there is no Secret/);
    must(await home.up("--refresh"));
    assert.deepEqual(told(), first);
    must(await home.pulumi("preview", "--stack", "home", "--expect-no-changes"));
  });
});
