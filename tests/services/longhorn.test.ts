/** What Longhorn is told of disks, and what a person does with its backups, by a real API server with Longhorn's kinds; nobody plays Longhorn but this file. */
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { withCommon } from "../../components/k3s/scripts/scripts.ts";
import { mapAt, textAt, type KubernetesObject } from "../../cli/lib/charts/kubernetes.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { startCluster, type Cluster } from "../kits/control-plane/cluster.ts";
import { define, definitionsOf } from "../kits/control-plane/crds.ts";
import { requireControlPlane } from "../kits/control-plane/programs.ts";
import { inOrder } from "../kits/in-order.ts";
import { until } from "../kits/lab/command.ts";
import { withoutCharts } from "../kits/proofs/chart-values.ts";
import { afterwards } from "./afterwards.ts";
import { K3sServer, type Strike } from "./k3s-server.ts";
import { packagesMissing, programFile, requireAll, rootMissing } from "./programs.ts";

const root = join(import.meta.dirname, "../..");
const restore = join(root, "components/services/storage/longhorn/scripts/restore.sh");
const [site] = fleetOrRefuse(join(root, "config/fixtures/valid/disks-of-nodes")).sites;
const objects = (site?.services ?? []).flatMap((service) => service.objects.map(({ manifest }) => manifest));
const ofKind = (kind: string, name = ""): KubernetesObject[] =>
  (objects as unknown as KubernetesObject[]).filter((one) => one.kind === kind && one.metadata.name.includes(name));
const preparing = site?.services.flatMap(({ releases }) => releases).find(({ name }) => name === "longhorn")?.prepare;

const own = (kind: string, name: string, rest: object = {}): KubernetesObject => ({
  apiVersion: "longhorn.io/v1beta2",
  kind,
  metadata: { name, namespace: "longhorn" },
  ...rest,
});
const claim: KubernetesObject = {
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: { name: "library", namespace: "photos" },
};
const albums = { ...claim, metadata: { ...claim.metadata, name: "albums" } };

describe("Longhorn's objects in a real cluster", function () {
  inOrder(this);
  this.timeout(120_000);
  const later = afterwards(this);
  let cluster: Cluster;
  let server: K3sServer;

  before(async function () {
    if (withoutCharts !== undefined) this.skip();
    requireAll(this, [...rootMissing(), ...packagesMissing({ kubectl: "kubernetes-client" })]);
    cluster = await startCluster(requireControlPlane(this), {
      serviceCidr: "10.43.0.0/16",
      // Volumes are bound within a second, not within 15.
      controllerManagerArguments: ["pvclaimbinder-sync-period=1s"],
    });
    later(() => cluster.stop());
    const kinds = ["Node", "Volume", "Backup", "BackupVolume"].map((kind) => own(kind, "any"));
    await define(cluster.api, definitionsOf(kinds));
    // An API server that has just got to know a kind asks for patience.
    const answers = () => Promise.all(kinds.map((one) => cluster.api.list(one))).then(Boolean, () => false);
    await until("it has all kinds", answers);
    for (const name of ["longhorn", "photos"])
      await cluster.api.apply({ apiVersion: "v1", kind: "Namespace", metadata: { name } });
    server = new K3sServer(join(cluster.folder, "k3s"), {
      kubeconfig: join(cluster.folder, "admin.kubeconfig"),
      kubectl: programFile("kubectl") ?? "",
    });
    later(() => {
      rmSync("/run/isthmus.longhorn.lock", { force: true });
    });
  });

  const found = async ({ apiVersion, kind, metadata: { name, namespace } }: KubernetesObject) =>
    (await cluster.api.list({ apiVersion, kind, namespace })).find((one) => one.metadata.name === name);
  /** What Longhorn says once it has all of a backup. */
  const filled = (volume: KubernetesObject) =>
    cluster.api.merge(volume, { status: { restoreInitiated: true, restoreRequired: false } }, "/status");
  const runRestore = (args: readonly string[], killed?: Strike) =>
    server.runCommand(["exec bash", restore, ...args].join(" "), "", killed);
  const prepare = async (told: object = {}) => {
    assert.ok(preparing !== undefined);
    return await server.run(withCommon(preparing.script), { ...preparing.parameters, ...told });
  };

  it("are told of tags and of a second disk, whatever Longhorn calls the one that it has", async () => {
    const usual = { path: "/var/lib/longhorn/", diskType: "filesystem", allowScheduling: true, storageReserved: 7 };
    const disks = { "default-disk-9f2c": { ...usual, tags: ["old"] }, byHand: { path: "/mnt/hand", tags: ["mine"] } };
    const node = own("Node", "pc-1", { spec: { name: "pc-1", allowScheduling: true, tags: [], disks } });
    await cluster.api.apply(node);
    for (const time of ["first", "again"]) {
      const { code, said } = await prepare();
      assert.equal(code, 0, `${time}: ${said}`);
      assert.deepEqual((await found(node))?.["spec"], {
        name: "pc-1",
        allowScheduling: true,
        tags: ["floor.attic"],
        disks: {
          "default-disk-9f2c": { ...usual, tags: ["nvme"] },
          "isthmus-var-lib-longhorn-cold": {
            path: "/var/lib/longhorn/cold",
            diskType: "filesystem",
            allowScheduling: true,
            evictionRequested: false,
            storageReserved: Math.ceil(2 * 1024 * 1024 * 0.3) * 2 ** 20,
            tags: ["hdd"],
          },
          byHand: disks.byHand,
        },
      });
    }
  });

  it("say which node Longhorn does not know", async () => {
    const { code, said } = await prepare({ NODES: ["pc-9", ""], WAIT_SECONDS: 1 });
    assert.notEqual(code, 0);
    assert.match(said, /nodes\.longhorn\.io "pc-9" not found/);
    assert.match(said, /Longhorn was not told of the disks of pc-9/);
  });

  it("are beside a folder of a disk, which its claim is bound to", async () => {
    for (const one of [
      ...ofKind("StorageClass"),
      ...ofKind("PersistentVolume"),
      ...ofKind("PersistentVolumeClaim", "library"),
    ])
      await cluster.api.apply(one);
    const [volume] = ofKind("PersistentVolume");
    await until("the claim is bound", async () => textAt(await found(claim), "status", "phase") === "Bound");
    assert.equal(textAt(await found(claim), "spec", "volumeName"), volume?.metadata.name);
  });

  it("keep volumes as they are when their class is made anew with other parameters", async () => {
    const [usual] = ofKind("StorageClass", "longhorn-replicated");
    assert.ok(usual !== undefined);
    const volume = { apiVersion: "v1", kind: "PersistentVolume", metadata: { name: "pvc-1" } };
    const size = { storage: "1Gi" };
    const common = { accessModes: ["ReadWriteOnce"], storageClassName: usual.metadata.name };
    const csi = { driver: "driver.longhorn.io", volumeHandle: "pvc-1" };
    const claimRef = { apiVersion: "v1", kind: claim.kind, namespace: "photos", name: "albums" };
    await cluster.api.apply({
      ...volume,
      spec: { ...common, capacity: size, claimRef, persistentVolumeReclaimPolicy: "Retain", csi },
    });
    await cluster.api.apply({ ...albums, spec: { ...common, volumeName: "pvc-1", resources: { requests: size } } });
    await until("it is bound", async () => textAt(await found(albums), "status", "phase") === "Bound");
    await cluster.api.remove(usual);
    await cluster.api.apply({ ...usual, parameters: { ...mapAt(usual, "parameters"), numberOfReplicas: "2" } });
    assert.equal(textAt(await found(albums), "status", "phase"), "Bound");
    assert.equal(textAt(await found(volume), "status", "phase"), "Bound");
  });

  it("list backups by the claims that they are of", async () => {
    const size = String(2 ** 30);
    const kubernetes = JSON.stringify({
      pvName: "pvc-1",
      namespace: "photos",
      pvcName: "albums",
      workloadsStatus: null,
    });
    const made = own("Backup", "backup-1a2b", { spec: {} });
    await cluster.api.apply(made);
    const url = "s3://site@us-east-1/longhorn/?backup=backup-1a2b&volume=pvc-1";
    const status = {
      state: "Completed",
      url,
      volumeSize: size,
      volumeName: "pvc-1",
      snapshotCreatedAt: "2026-12-24T01:00:00Z",
    };
    await cluster.api.merge(made, { status: { ...status, labels: { KubernetesStatus: kubernetes } } }, "/status");
    const { code, printed, said } = await runRestore([]);
    assert.equal(code, 0, said);
    assert.equal(printed, `photos/albums\tbackup-1a2b\t2026-12-24T01:00:00Z\t${size}\tpvc-1\n`);
  });

  it("fill a claim from a backup, which keeps its own words, and leave the volume that it had", async () => {
    const restored = own("Volume", "restored-1a2b");
    const asked = runRestore(["photos/albums", "backup-1a2b"]);
    await until("the volume is asked for", async () => (await found(restored)) !== undefined);
    assert.deepEqual((await found(restored))?.["spec"], {
      size: String(2 ** 30),
      fromBackup: "s3://site@us-east-1/longhorn/?backup=backup-1a2b&volume=pvc-1",
      numberOfReplicas: 2,
      dataLocality: "best-effort",
      diskSelector: ["nvme"],
      nodeSelector: [],
      frontend: "blockdev",
      dataEngine: "v1",
    });
    await filled(restored);
    const { code, said, printed } = await asked;
    assert.equal(code, 0, `${said}${printed}`);
    const now = await found(albums);
    assert.deepEqual([textAt(now, "spec", "volumeName"), textAt(now, "status", "phase")], ["restored-1a2b", "Bound"]);
    assert.deepEqual(mapAt(now, "spec", "resources", "requests"), { storage: "1Gi" });
    const before = await found({ apiVersion: "v1", kind: "PersistentVolume", metadata: { name: "pvc-1" } });
    assert.equal(textAt(before, "status", "phase"), "Released");
  });

  it("fill a claim that is gone, as after the loss of a cluster, with the class that its volume had", async () => {
    const made = own("Backup", "backup-3c4d", { spec: {} });
    const lost = own("BackupVolume", "pvc-2-offsite", { spec: { volumeName: "pvc-2" } });
    for (const one of [made, lost]) await cluster.api.apply(one);
    const status = {
      state: "Completed",
      url: "s3://b@r/?backup=backup-3c4d&volume=pvc-2",
      volumeSize: "4096",
      volumeName: "pvc-2",
    };
    await cluster.api.merge(made, { status }, "/status");
    await cluster.api.merge(lost, { status: { storageClassName: "longhorn-replicated" } }, "/status");
    const asked = runRestore(["photos/films", "backup-3c4d"]);
    const restored = own("Volume", "restored-3c4d");
    await until("the volume is asked for", async () => (await found(restored)) !== undefined);
    await filled(restored);
    assert.equal((await asked).code, 0);
    const films = await found({ ...claim, metadata: { ...claim.metadata, name: "films" } });
    const { storageClassName, volumeName } = mapAt(films, "spec");
    assert.deepEqual([storageClassName, volumeName], ["longhorn-replicated", "restored-3c4d"]);
  });

  const volumeOfAlbums = async () => textAt(await found(albums), "spec", "volumeName");
  const restoring = async (
    name: string,
    longhornDoes: (volume: KubernetesObject) => Promise<unknown>,
    killed?: Strike,
  ) => {
    const asked = runRestore(["photos/albums", "backup-1a2b"], killed);
    await until(`${name} is asked for`, async () => (await found(own("Volume", name))) !== undefined);
    await longhornDoes(own("Volume", name));
    return await asked;
  };

  it("leave the claim as it is where Longhorn cannot read the backup", async () => {
    const status = { restoreInitiated: true, restoreRequired: true, robustness: "faulted" };
    const { code, said } = await restoring("restored-1a2b-2", (one) => cluster.api.merge(one, { status }, "/status"));
    assert.equal(code, 1);
    assert.match(said, /^Longhorn could not read backup-1a2b, and photos\/albums is as it was/);
    assert.equal(await volumeOfAlbums(), "restored-1a2b");
  });

  it("fill a claim from the same backup again, go on after a kill while the claim is gone, and keep a volume that would go with it", async () => {
    const former = { apiVersion: "v1", kind: "PersistentVolume", metadata: { name: "restored-1a2b" } };
    await cluster.api.merge(former, { spec: { persistentVolumeReclaimPolicy: "Delete" } });
    await cluster.api.merge(albums, { metadata: { labels: { app: "albums" } } });
    assert.equal((await restoring("restored-1a2b-3", filled, { at: "after", call: "delete pvc" })).code, null);
    assert.equal(await found(albums), undefined);

    const { code, said } = await runRestore(["photos/albums", "backup-1a2b"]);
    assert.equal(code, 0, said);
    assert.equal(await volumeOfAlbums(), "restored-1a2b-3");
    assert.deepEqual(mapAt(await found(albums), "metadata", "labels"), { app: "albums" });
    assert.equal(textAt(await found(former), "spec", "persistentVolumeReclaimPolicy"), "Retain");
  });

  it("refuse a backup that is not there, and a claim that is not Longhorn's", async () => {
    const absent = await runRestore(["photos/albums", "backup-0000"]);
    assert.match(absent.said, /^there is no complete backup backup-0000/);
    const local = await runRestore(["photos/library", "backup-1a2b"]);
    assert.match(local.said, /^photos\/library has the StorageClass \S+, which is not one of Longhorn's/);
    assert.deepEqual([absent.code, local.code], [1, 1]);
  });

  it("are not touched while something uses the claim", async () => {
    await cluster.accountIn("photos");
    const volumes = [{ name: "films", persistentVolumeClaim: { claimName: "films" } }];
    const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "player", namespace: "photos" } };
    await cluster.api.apply({ ...pod, spec: { containers: [{ name: "a", image: "a" }], volumes } });
    const { code, said } = await runRestore(["photos/films", "backup-1a2b"]);
    assert.equal(code, 1);
    assert.match(said, /^photos\/films is in use by player: stop them first/);
  });
});
