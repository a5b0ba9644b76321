import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import type { Json } from "../../cli/lib/charts/kubernetes.ts";
import { inOrder } from "../kits/in-order.ts";
import { run, until } from "../kits/lab/command.ts";
import { PodLab } from "../kits/pods/lab.ts";
import { commandOf } from "../kits/pods/pod.ts";
import { afterwards } from "./afterwards.ts";
import { installMissing } from "./installed.ts";
import { clientImage, startJob } from "./minio-job.ts";
import { MinioPods } from "./minio-pods.ts";
import { podProgramsMissing, requireAll } from "./programs.ts";
import { withTexts } from "./rendered.ts";
import { fillUp } from "./vault-api.ts";

/** The scripts try for a minute; here they give up at once. */
const impatient = { "LIMIT=29": "LIMIT=0", '"$tried" -ge 60': '"$tried" -ge 1' };
const patiently = { timeoutMs: 90_000, everyMs: 250 };

describe("the job that makes buckets and accounts, where the real MinIO is away or full", function () {
  inOrder(this);
  this.timeout(180_000);
  const later = afterwards(this);
  let store: MinioPods;
  let job: Awaited<ReturnType<typeof startJob>>;
  let drives: readonly string[] = [];

  before(async function () {
    requireAll(this, [...podProgramsMissing(), ...installMissing("minio"), ...installMissing("mc")]);
    const lab = await PodLab.create();
    later(() => lab.remove());
    store = await MinioPods.create(lab, { members: 1, drivesPerMember: 2, parity: 1 });
    drives = ["export-0", "export-1"].map((name) => store.pods[0]!.volume(name));
    for (const drive of drives) await run("mount", ["-t", "tmpfs", "-o", "size=32m,mode=777", "drive", drive]);
    job = await startJob(lab, { name: "job", usr: await clientImage(lab), held: withTexts(store.held(), impatient) });
  });

  const attempt = (container: Json) => job.pod.exec(commandOf(container));
  const settings = () => job.containers.find(({ name }) => name === "minio-custom-command")!;
  const peer = () => ({ name: "backups-site-b", secret: store.accountPassword });

  it("fails where the store is away, and says so", async () => {
    const { code, out } = await attempt(job.first[0]!);
    assert.equal(code, 1);
    assert.match(out, /connection refused/);
  });

  it("fails where the store is full, and says so; what it holds is still read", async () => {
    await store.pods[0]!.start();
    await store.formed();
    await until(
      "it takes a bucket",
      async () => (await store.ask({ method: "PUT", path: "/old" })).status === 200,
      patiently,
    );
    assert.equal((await store.ask({ method: "PUT", path: "/old/one", body: "kept" })).status, 200);
    for (const container of job.first) assert.equal((await attempt(container)).code, 0);
    for (const drive of drives) await fillUp(drive);
    for (const container of job.containers) {
      const { code, out } = await attempt(container);
      assert.equal(code, 1, out);
      assert.match(out, /reached its minimum free drive threshold/);
    }
    assert.equal((await store.ask({ method: "GET", path: "/old/one" })).text, "kept");
  });

  it("goes on once there is room, and the bucket is whole: its account cannot wipe it out", async () => {
    for (const drive of drives) rmSync(join(drive, "filler"));
    for (const container of job.containers)
      await until(
        `${String(container["name"])} succeeds`,
        async () => (await attempt(container)).code === 0,
        patiently,
      );
    const path = "/backups-site-b/precious";
    const { status, version = "" } = await store.ask({ method: "PUT", path, body: "kept", account: peer() });
    assert.equal(status, 200);
    await store.ask({ method: "DELETE", path, force: true, account: peer() });
    assert.equal((await store.ask({ method: "GET", path, query: `versionId=${version}` })).text, "kept");
    assert.doesNotMatch((await attempt(settings())).out, /no locks/);
  });

  it("leaves a bucket without locks alone that holds anything, if only a deleted version, and says what it lacks", async () => {
    const versioning = "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>";
    await store.ask({ method: "PUT", path: "/versions" });
    await store.ask({ method: "PUT", path: "/versions", query: "versioning=", body: versioning });
    const path = "/versions/folder/deleted";
    const { version = "" } = await store.ask({ method: "PUT", path, body: "kept" });
    assert.equal((await store.ask({ method: "DELETE", path })).status, 204);
    const { code, out } = await attempt(withTexts(settings(), { "backups-site-b,30": "versions,30" }));
    assert.equal(code, 0, out);
    assert.match(out, /^versions has data and no locks/m);
    assert.equal((await store.ask({ method: "GET", path, query: `versionId=${version}` })).text, "kept");
  });
});
