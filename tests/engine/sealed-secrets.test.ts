/** The key that opens SealedSecrets outlives the cluster: the real engine, in a simulated cluster that loses everything. */
import assert from "node:assert/strict";
import { createPrivateKey, X509Certificate } from "node:crypto";
import { join } from "node:path";
import { getAt } from "@isthmus/core";
import { execa } from "execa";

import { lookUpKey } from "../../cli/lib/backups/keys.ts";
import { parseCheckpoint } from "../../cli/lib/pulumi/checkpoint.ts";
import { disposing, must, needsPulumi, type Run } from "../kits/engine/harness.ts";
import { Homelab } from "../kits/engine/homelab.ts";
import { repository } from "../kits/fleets/two-sites.ts";
import { inOrder } from "../kits/in-order.ts";

describe("the keys of Sealed Secrets", function () {
  this.timeout(300_000);
  inOrder(this);
  let home: Homelab;
  let firstUp: Run;
  before(needsPulumi);
  before(async () => {
    home = new Homelab("config/fixtures/valid/secrets-of-a-store", "home");
    await home.init(["sshKey"]);
    firstUp = must(await home.up());
  });
  after(disposing(() => home.fleet));

  const entries = (key: string) => home.entriesOf("sealed-secrets", `sealed-secrets-key-${key}`);

  it("are there for its controller, and people get the certificate of the newest", async () => {
    const run = must(await home.pulumi("stack", "output", "--stack", "home", "sealingCertificate"));
    const certificate = new X509Certificate(run.stdout);
    const [first, second] = ["first", "second"].map((key) => createPrivateKey(entries(key)["tls.key"] ?? ""));
    assert.ok(certificate.checkPrivateKey(second!));
    assert.ok(!certificate.checkPrivateKey(first!));
    assert.equal(second!.asymmetricKeyType, "rsa");
    assert.ok(new Date(certificate.validTo).getFullYear() > new Date().getFullYear() + 90);
  });

  it("do not open what was sealed for another cluster, and `up` says so", () => {
    assert.match(firstUp.stdout, /no key of home opens SESSION_KEY of the SealedSecret reader\/reader-session/);
  });

  it("are found in the state by `isthmus backups`", async () => {
    const state = parseCheckpoint(must(await home.pulumi("stack", "export", "--stack", "home")).stdout, "home");
    const isFound = (key: string) =>
      lookUpKey({ service: "sealed-secrets", name: `sealed-secrets-key-${key}`, keptAt: [] }, state).inState;
    assert.deepEqual(["first", "third"].map(isFound), [true, false]);
  });

  it("are the same in a cluster that has lost them", async () => {
    const before = [entries("first"), entries("second")];
    const { store } = home.fleet;
    for (const { key } of store.list("kubernetes").filter((one) => one.key.join("/").includes("sealed-secrets-key-")))
      store.remove(key);
    assert.throws(() => entries("first"), /there is no Secret/);
    must(await home.up("--refresh"));
    assert.deepEqual([entries("first"), entries("second")], before);
  });

  const destroy = (...args: readonly string[]) =>
    execa(process.execPath, [join(repository, "cli/isthmus.js"), "destroy", "home", "--config", home.folder, ...args], {
      env: home.fleet.env,
      reject: false,
      all: true,
      stdin: "ignore",
    });
  const named = "the keys that open your SealedSecrets: sealed-secrets-key-(first|second), sealed-secrets-key-";

  it("outlive `destroy --lost-cluster`, and so do Vault's", async () => {
    const before = [entries("first"), entries("second")];
    const outputs = async () =>
      JSON.parse(must(await home.pulumi("stack", "output", "-s", "home", "--json", "--show-secrets")).stdout) as object;
    const unsealKeys = getAt(await outputs(), "unsealKeys");
    const { exitCode, all } = await destroy("--lost-cluster", "--confirm", "home");
    assert.equal(exitCode, 0, all);
    assert.match(all, new RegExp(`DELETED.*\n  the tokens that open etcd's[^]*Kept in the state[^]*${named}`));
    assert.deepEqual(await outputs(), { unsealKeys, databaseArchives: {} });
    const { store } = home.fleet;
    for (const { key } of store.list("kubernetes")) store.remove(key);
    must(await home.up());
    assert.deepEqual([entries("first"), entries("second")], before);
  });

  it("are named before a plain `destroy` deletes them", async () => {
    const { exitCode, all } = await destroy("--confirm", "another");
    assert.equal(exitCode, 1, all);
    assert.match(all, new RegExp(`DELETED[^]*${named}`));
    assert.doesNotMatch(all, /Kept in the state/);
  });
});
