import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { listAt, mapAt, textAt, type Json } from "../../cli/lib/charts/kubernetes.ts";
import { inOrder } from "../kits/in-order.ts";
import { until } from "../kits/lab/command.ts";
import { commandOf, type Pod } from "../kits/pods/pod.ts";
import { afterwards } from "./afterwards.ts";
import { whenFull } from "./backup-suite.ts";
import { account, startBucketServer } from "./bucket-server.ts";
import { objectOf, siteOf } from "./default-stacks.ts";
import { heldIn } from "./held.ts";
import { installedFolder, installMissing } from "./installed.ts";
import { packagesMissing, requireAll } from "./programs.ts";
import { RestoreTestPod } from "./restore-test-pod.ts";
import { filesIn, requireVaultLab, tokenOf, VaultLab } from "./vault-lab.ts";

const site = siteOf("site-a");
const template = mapAt(objectOf(site, "CronJob", "snapshots"), "spec", "jobTemplate", "spec", "template", "spec");
const [take = {}] = listAt(template, "initContainers");
const [store = {}] = listAt(template, "containers");

describe("snapshots of Vault, by the real OpenBao, rclone and MinIO", function () {
  inOrder(this);
  this.timeout(300_000);
  const later = afterwards(this);
  let lab: VaultLab;
  let job: Pod;
  let storeVariables: Readonly<Record<string, string>>;
  let restoreTest: RestoreTestPod;
  let formerKey = "";

  before(async function () {
    requireAll(this, [...packagesMissing({ rclone: "rclone", busybox: "busybox" }), ...installMissing("minio")]);
    lab = await VaultLab.create(requireVaultLab(this), later);
    await lab.start();
    const server = { address: lab.lab.ownAddress, bucket: "backups-site-a", authority: lab.vault.authority };
    storeVariables = await startBucketServer(server, later);
    job = await jobPod();
  });

  /** The job's pod with its containers in one, which waits for their commands. */
  async function jobPod(): Promise<Pod> {
    const { authority } = lab.vault;
    const outputs = new Map([
      ["objectStore.endpoint", `https://${lab.lab.ownAddress}:9000`],
      ["objectStore.ca", authority.certificate],
      ...Object.entries(account).map(([name, value]) => [`objectStore.accounts.site-a.${name}`, value] as const),
    ]);
    const held = heldIn(site, "vault", { generated: () => "", peer: (_, output) => outputs.get(output) ?? "" });
    const both = (key: string): readonly Json[] => [take, store].flatMap((container) => listAt(container, key));
    const waiting = {
      name: "job",
      command: ["sleep", "infinity"],
      env: both("env"),
      envFrom: both("envFrom"),
      volumeMounts: both("volumeMounts"),
    };
    const volumes = listAt(template, "volumes").map((volume) =>
      "projected" in volume ? { name: textAt(volume, "name"), secret: { secretName: "login" } } : volume,
    );
    const token = await tokenOf(lab.cluster.api, "vault/snapshots", ["vault"]);
    const made = await lab.lab.pod({
      name: "snapshots",
      namespace: "vault",
      spec: { ...template, volumes, containers: [waiting] },
      usr: await lab.lab.image("snapshots", { over: [installedFolder("vault")] }),
      held: { ...held, "Secret/login": { token }, "Secret/vault-tls": { "ca.crt": authority.certificate } },
    });
    return made;
  }

  const run = async (command: readonly string[], input?: string): Promise<string> => {
    const { code, out } = await job.exec(command, input);
    assert.equal(code, 0, `${command.slice(0, 2).join(" ")}: ${out}`);
    return out;
  };
  const stored = async (): Promise<readonly string[]> =>
    (await run(["rclone", "lsf", "-R", "--files-only", "store:backups-site-a"]))
      .split("\n")
      .filter((line) => line.endsWith(".snap"));

  it("are taken by a login that may do that alone, and brought to the store", async () => {
    const { code, printed, said } = await lab.setUp();
    assert.equal(code, 0, said);
    formerKey = printed.trim();
    assert.equal(
      (await lab.as(await lab.people(), "PUT", "kv/data/apps/one", { data: { value: "kept" } })).status,
      200,
    );
    lab.lab.resolve(lab.vault.pods[0]!.address, ["vault-active.vault.svc"]);
    await job.start();
    await run(commandOf(take));
    await run(commandOf(store));
    const [snapshot = "", ...others] = await stored();
    assert.deepEqual(others, []);
    assert.match(snapshot, /^vault\/vault\/[0-9a-f-]{36}\/\d{4}-\d\d-\d\dT\d{6}Z\.snap$/);
  });

  const keysOf = (keys: string) => ({ "Secret/vault-unseal": { keys }, "Secret/snapshot-store": { "ca.crt": "" } });
  const anotherKey = Buffer.alloc(32, 1).toString("base64");

  it("pass the restore test, with the right key after that of another time", async () => {
    restoreTest = await RestoreTestPod.create(lab.lab, {
      example: "ha-pi-proxmox",
      name: "snapshots-restore-test",
      usr: await lab.lab.image("restore-test", { over: [installedFolder("vault")] }),
      env: { ...storeVariables, FOLDER: "backups-site-a/vault/vault" },
      held: keysOf(`${anotherKey}\n${formerKey}`),
    });
    await restoreTest.passes(/\.snap is restored, opened and read$/);
  });

  // Each run starts two servers.
  whenFull("fail the restore test when cut off, without the canary, or with another Vault's key", async () => {
    const other = "store:backups-site-a/vault/vault/another-vault";
    await run(["sh", "-c", `head -c -200 /snapshot/vault.snap | rclone rcat ${other}/new.snap`]);
    await restoreTest.fails(/new.snap is damaged or cut off/);

    await run(["rclone", "delete", other]);
    await restoreTest.fails(/lacks the policy moved/, "POLICY=moved");
    restoreTest.pod.hold(keysOf(anotherKey));
    await restoreTest.fails(/no key of this Vault opens/);
  });

  it("are removed when they are too old, once a newer one is there", async () => {
    const [first = ""] = await stored();
    const folder = `store:backups-site-a/${first.slice(0, first.lastIndexOf("/"))}`;
    await run(["sh", "-c", `touch -d '31 days ago' /tmp/old && rclone copyto /tmp/old ${folder}/old.snap`]);
    assert.equal((await stored()).length, 2);
    await run(commandOf(store));
    const left = await stored();
    assert.ok(left.includes(first) && !left.some((name) => name.endsWith("old.snap")), left.join(", "));
  });

  const snapshotFile = (): string => join(job.volume("snapshot"), "vault.snap");

  it("are refused when they are cut short, before anything is changed", async () => {
    const [snapshot = ""] = await stored();
    await run(["rclone", "copyto", `store:backups-site-a/${snapshot}`, "/snapshot/vault.snap"]);
    const cut = `${snapshotFile()}.cut`;
    writeFileSync(cut, readFileSync(snapshotFile()).subarray(0, -20));
    const before = await lab.kept();
    const { code, said } = await lab.restore(cut, "another-key");
    assert.equal(code, 1);
    assert.match(said, /is no snapshot, or not all of one/);
    assert.deepEqual(await lab.kept(), before);
  });

  // As docs/guide/restore.md has it.
  it("bring back what was in a cluster that is lost, into a new one with another key, wherever the restore is killed", async () => {
    await lab.beginAnew();
    const { code, printed, said } = await lab.setUp();
    assert.equal(code, 0, said);
    assert.notEqual(printed.trim(), formerKey);
    assert.equal((await lab.as(await lab.people(), "GET", "kv/data/apps/one")).status, 404);

    for (const call of ["remove-peer", "snapshot restore", "/vault/data/replaced-"]) {
      const killed = await lab.restore(snapshotFile(), formerKey, { at: "after", call });
      assert.equal(killed.code, null, call);
    }
    await restoresWhatWasKept(formerKey);
    const putAside = lab.vault.pods.map((pod) => filesIn(pod).filter((name) => name.startsWith("replaced-")).length);
    assert.deepEqual(putAside.sort(), [0, 1, 1]);
    const again = await lab.setUp();
    assert.equal(again.code, 0, again.said);
  });

  it("take back what was written since, in the same cluster and with its key", async () => {
    const written = await lab.as(await lab.people(), "PUT", "kv/data/apps/one", { data: { value: "spoilt" } });
    assert.equal(written.status, 200);
    await restoresWhatWasKept("");
  });

  async function restoresWhatWasKept(keys: string): Promise<void> {
    const restored = await lab.restore(snapshotFile(), keys);
    assert.equal(restored.code, 0, `${restored.printed}\n${restored.said}\n${lab.vault.said}`);
    await lab.open();
    const token = await lab.people();
    // A store with versions needs a moment after a start.
    let told: unknown;
    await until("what was kept is there", async () => {
      told = await lab.as(token, "GET", "kv/data/apps/one");
      return textAt(told, "data", "data", "value") === "kept";
    }).catch((error: unknown) => {
      throw new Error(`${String(error)}: ${JSON.stringify(told)}`);
    });
    const raft = await lab.as(token, "GET", "sys/storage/raft/configuration");
    assert.equal(listAt(raft, "data", "config", "servers").length, 3);
  }
});
