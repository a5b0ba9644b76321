import assert from "node:assert/strict";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { listAt, mapAt, textAt, type Json } from "../../cli/lib/charts/kubernetes.ts";
import { inOrder } from "../kits/in-order.ts";
import { until } from "../kits/lab/command.ts";
import { commandOf, type Pod } from "../kits/pods/pod.ts";
import { afterwards } from "./afterwards.ts";
import { objectOf, siteOf } from "./default-stacks.ts";
import { heldIn } from "./held.ts";
import { installedFolder, installMissing } from "./installed.ts";
import { give, start, workFolder } from "./process.ts";
import { packagesMissing, requireAll } from "./programs.ts";
import { filesIn, requireVaultLab, tokenOf, VaultLab } from "./vault-lab.ts";

const site = siteOf("site-a");
const template = mapAt(objectOf(site, "CronJob", "snapshots"), "spec", "jobTemplate", "spec", "template", "spec");
const [take = {}] = listAt(template, "initContainers");
const [store = {}] = listAt(template, "containers");
const account = { accessKey: "site-a", secretKey: "the-key-of-the-store" };

describe("snapshots of Vault, by the real OpenBao, rclone and MinIO", function () {
  inOrder(this);
  this.timeout(300_000);
  const later = afterwards(this);
  let lab: VaultLab;
  let job: Pod;
  let formerKey = "";

  before(async function () {
    requireAll(this, [...packagesMissing({ rclone: "rclone" }), ...installMissing("minio")]);
    lab = await VaultLab.create(requireVaultLab(this), later);
    await lab.start();
    await startStore();
    job = await jobPod();
  });

  /** The other site's store, with a certificate of the same authority. */
  async function startStore(): Promise<void> {
    const { ownAddress } = lab.lab;
    const folder = workFolder("snapshots");
    later(() => {
      folder.remove();
    });
    const certificate = lab.vault.authority.issueFor([], [ownAddress]);
    for (const part of ["data/backups-site-a", "certificates"]) mkdirSync(join(folder.path, part), { recursive: true });
    writeFileSync(join(folder.path, "certificates/public.crt"), certificate["tls.crt"]);
    writeFileSync(join(folder.path, "certificates/private.key"), certificate["tls.key"]);
    for (const part of [
      "data",
      "data/backups-site-a",
      "certificates",
      "certificates/public.crt",
      "certificates/private.key",
    ])
      give(join(folder.path, part));
    // Nobody may look into the home of whoever installed it.
    copyFileSync(join(installedFolder("minio"), "bin/minio"), join(folder.path, "minio"));
    const root = [`MINIO_ROOT_USER=${account.accessKey}`, `MINIO_ROOT_PASSWORD=${account.secretKey}`];
    const server = ["server", join(folder.path, "data"), "--address", `${ownAddress}:9000`];
    const certificates = ["--certs-dir", join(folder.path, "certificates")];
    const minio = start("env", [...root, join(folder.path, "minio"), ...server, ...certificates], folder.path);
    later(() => minio.stop());
    await until("the store answers", () => minio.said().includes("API: "), { timeoutMs: 60_000 }).catch(
      (error: unknown) => {
        throw new Error(`${String(error)}\n${minio.said()}`);
      },
    );
  }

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
