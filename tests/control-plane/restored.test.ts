import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { restoreLive } from "../../cli/commands/run/restore-application.ts";
import { list, pathOf, type Listed, type LiveApplication } from "../../cli/lib/backups/objects.ts";
import { observe } from "../../cli/lib/backups/observed.ts";
import { problemsOf } from "../../cli/lib/backups/report.ts";
import { runJob } from "../../cli/lib/backups/run-job.ts";
import { storedAt } from "../../cli/lib/backups/stored.ts";
import { textAt } from "../../cli/lib/charts/kubernetes.ts";
import { ClusterApi } from "../../cli/lib/destroy/cluster-api.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { startCluster, type Cluster } from "../kits/control-plane/cluster.ts";
import { requireControlPlane } from "../kits/control-plane/programs.ts";
import { registeredObjects } from "../kits/control-plane/registered.ts";
import { classesOf, localPath, provision } from "../kits/control-plane/volumes.ts";
import { inOrder } from "../kits/in-order.ts";
import { until } from "../kits/lab/command.ts";
import { afterwards } from "../services/afterwards.ts";
import { Authority } from "../services/certificates.ts";

const fleet = fleetOrRefuse(join(import.meta.dirname, "../../config/fixtures/valid/backed-up-application"));
const [plan] = fleet.sites;
assert.ok(plan !== undefined);

function clientOf({ folder }: Cluster, authority: Authority): ClusterApi {
  const read = (file: string) => readFileSync(join(folder, file), "utf8");
  const admin = authority.issueClient("admin/O=system:masters");
  const cluster = {
    server: /https:\S+/.exec(read("admin.kubeconfig"))?.[0],
    "certificate-authority-data": btoa(read("certificates/apiserver.crt")),
  };
  const user = { "client-certificate-data": btoa(admin["tls.crt"]), "client-key-data": btoa(admin["tls.key"]) };
  return new ClusterApi(JSON.stringify({ clusters: [{ cluster }], users: [{ user }] }));
}

/** Stands in for the kubelet and the scripts, which tests/services/backups.test.ts runs, and notes what happens in which order. */
class Kubelet {
  events: string[] = [];
  fates: Readonly<Record<string, "fails" | "hangs">> = {};
  isOver = false;

  constructor(private readonly app: LiveApplication) {}

  async run(): Promise<void> {
    while (!this.isOver) {
      for (const pod of await list(this.app, "pods")) if (pod.spec["nodeName"] !== undefined) await this.tend(pod);
      await sleep(100);
    }
  }

  private async tend({ metadata, spec, status }: Listed<"pods">): Promise<unknown> {
    const { api } = this.app;
    const path = `${pathOf(this.app, "pods")}/${metadata.name}`;
    const main = [...spec.initContainers, ...spec.containers].find(({ name }) =>
      /^(photos|backup|test|restore)$/.test(String(name)),
    );
    const name = String(main?.["name"]);
    if (textAt({ pod: await api.get(path) }, "pod", "metadata", "deletionTimestamp") !== undefined)
      return this.stop(path, status.phase === "Running" && name);
    if (status.phase !== "Pending") return;
    if (name === "photos" && (await api.get(`${pathOf(this.app, "configmaps")}/photos-restoring`)) !== undefined)
      return;
    const told = (main?.env ?? []).filter((one) => ["AT", "SNAPSHOT"].includes(one.name)).map((one) => one["value"]);
    this.events.push([name, ...told].join(" "));
    return api.merge(`${path}/status`, { status: this.statusOf(name) });
  }

  /** Slowly, so that whoever does not wait is found out. */
  private async stop(path: string, running: string | false): Promise<void> {
    if (running !== false) {
      await sleep(1500);
      const isEarly = (await list(this.app, "pods")).some(
        ({ metadata, status }) => metadata.name.includes("restore") && status.phase === "Pending",
      );
      this.events.push(`${running} ${isEarly ? "overlapped" : "stopped"}`);
      await this.app.api.merge(`${path}/status`, { status: { phase: "Failed" } });
    }
    await this.app.api.remove(`${path}?gracePeriodSeconds=0`);
  }

  private statusOf(name: string): object {
    if (name === "photos" || this.fates[name] === "hangs") return { phase: "Running" };
    const report = { snapshot: name === "restore" ? "bbbbbbbb" : "aaaaaaaa", time: "2026-11-30T03:00:00Z", bytes: 42 };
    const terminated =
      name in this.fates ? { exitCode: 1, message: "no luck\n" } : { exitCode: 0, message: JSON.stringify(report) };
    const key = name === "backup" ? "containerStatuses" : "initContainerStatuses";
    return { phase: name in this.fates ? "Failed" : "Succeeded", [key]: [{ name, state: { terminated } }] };
  }
}

describe("restoring an application, and asking for its backups", function () {
  this.timeout(240_000);
  inOrder(this);
  const undo = afterwards(this);
  const said: string[] = [];
  let app: LiveApplication;
  let kubelet: Kubelet;
  const restore = (more = {}) =>
    restoreLive(app, { at: 1000, confirm: "home", discard: false, untested: false, ...more });
  const happens = (event: string) => until(event, () => kubelet.events.includes(event), { timeoutMs: 90_000 });

  before(async function () {
    const programs = requireControlPlane(this);
    const folder = mkdtempSync(join(tmpdir(), "isthmus-restored-"));
    undo(() => {
      rmSync(folder, { recursive: true });
    });
    const authority = new Authority(folder);
    const cluster = await startCluster(programs, {
      serviceCidr: "10.43.0.0/16",
      apiServerArguments: ["client-ca-file=/ca", "disable-admission-plugins=TaintNodesByCondition"],
      controllerManagerArguments: ["controllers=*,-node-lifecycle-controller"],
      files: { "/ca": authority.certificate },
    });
    undo(() => cluster.stop());
    app = {
      api: clientOf(cluster, authority),
      site: "home",
      instance: "photos",
      namespace: "photos",
      say: (text) => said.push(text),
    };
    const status = { capacity: { cpu: "4", memory: "8Gi", pods: "99" } };
    await app.api.create("/api/v1/nodes", {
      metadata: { name: "pc-1", labels: { "kubernetes.io/hostname": "pc-1" } },
      status,
    });
    for (const object of [localPath, ...(await registeredObjects(fleet, plan))]) {
      // Whatever the time of day, nothing starts by schedule.
      const spec = { ...(object["spec"] as object), suspend: true };
      await cluster.api.apply(object.kind === "CronJob" ? { ...object, spec } : object);
    }
    undo(provision(cluster.api, classesOf(plan)));
    kubelet = new Kubelet(app);
    const running = kubelet.run();
    undo(async () => {
      kubelet.isOver = true;
      await running;
    });
    await happens("photos");
  });

  beforeEach(() => {
    kubelet.events = [];
    kubelet.fates = {};
  });

  it("stops nothing without consent, or if the backup fails its test", async () => {
    assert.equal(await restore({ confirm: "other" }), 1);
    kubelet.fates = { test: "fails" };
    await assert.rejects(restore(), /failed:\nno luck$/);
    assert.deepEqual(kubelet.events, ["test 1000", "test 1000"]);
  });

  it("stops the application first, and leaves it stopped if the restore fails", async () => {
    kubelet.fates = { restore: "fails" };
    await assert.rejects(
      restore(),
      /stays stopped until you run: npx isthmus restore home\/photos --snapshot aaaaaaaa/,
    );
    assert.deepEqual(kubelet.events, ["test 1000", "photos stopped", "restore aaaaaaaa"]);
  });

  it("ends the job of an earlier attempt, and starts the application last", async () => {
    kubelet.fates = { restore: "hangs" };
    const earlier = assert.rejects(restore({ snapshot: "cccccccc", untested: true }));
    await happens("restore cccccccc");
    kubelet.fates = {};
    assert.equal(await restore({ snapshot: "dddddddd", untested: true }), 0);
    await Promise.all([earlier, happens("photos")]);
    assert.deepEqual(kubelet.events.slice(0, 4), ["restore cccccccc", "restore stopped", "restore dddddddd", "photos"]);
    assert.match(said.join("\n"), /To undo: .* --snapshot bbbbbbbb/);
  });

  it("counts a backup made by hand, but not the test before a restore", async () => {
    await runJob(app, "backup");
    kubelet.fates = { backup: "fails" };
    await sleep(1000);
    await assert.rejects(runJob(app, "backup"));
    const library = (await observe(app.api, storedAt(plan))).find(({ what }) => what === "the volume library");
    assert.equal(library?.last?.bytes, 42);
    assert.deepEqual(problemsOf(library, new Date()), [
      "the latest backup failed: no luck",
      "no restore test has succeeded yet",
    ]);
  });
});
