import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { inOrder } from "../kits/in-order.ts";
import { PodLab } from "../kits/pods/lab.ts";
import { afterwards } from "./afterwards.ts";
import { startBucketServer } from "./bucket-server.ts";
import { Authority } from "./certificates.ts";
import { installMissing } from "./installed.ts";
import { packagesMissing, podProgramsMissing, requireAll } from "./programs.ts";
import { RestoreTestPod } from "./restore-test-pod.ts";

const canary = randomUUID();

describe("the restore test of etcd, with the real etcd, rclone and MinIO", function () {
  inOrder(this);
  this.timeout(120_000);
  const later = afterwards(this);
  let test: RestoreTestPod;

  before(async function () {
    const packages = { etcd: "etcd-server", etcdctl: "etcd-client", rclone: "rclone", busybox: "busybox" };
    requireAll(this, [...podProgramsMissing(), ...packagesMissing(packages), ...installMissing("minio")]);
    const lab = await PodLab.create();
    later(() => lab.remove());
    const authority = new Authority(join(lab.folder, "authority"));
    const store = await startBucketServer({ address: lab.ownAddress, bucket: "etcd", authority }, later);
    // Debian's etcd is from before this command moved to etcdutl.
    const usr = await lab.image("etcd", { programs: { "local/bin/etcdutl": '#!/bin/sh\nexec etcdctl "$@"\n' } });
    const env = { ...store, CANARY: canary };
    test = await RestoreTestPod.create(lab, { example: "ha-pi-proxmox", name: "etcd-restore-test", usr, env });
    await test.sh(`cd /work; etcd >log 2>&1 & until etcdctl put /registry/other ${randomUUID()}; do sleep 0.2; done
      etcdctl snapshot save /tmp/foreign; etcdctl put /registry/configmaps/canary ${canary}; etcdctl snapshot save /tmp/good
      kill $!; wait`);
  });

  /** Under a name as k3s gives it, beside its metadata, which is newer. */
  const upload = (file: string, when: string) =>
    test.sh(`touch -d '${when}' /tmp/${file}; rclone copyto /tmp/${file} store:etcd/home/etcd-snapshot-${file}
      echo '{}' | rclone rcat store:etcd/home/.metadata/etcd-snapshot-${file}`);

  it("fails on an empty bucket, with a wrong key of the store, and while that is down", async () => {
    await test.fails(/there is no backup in etcd\/home/);
    await test.fails(/the store does not list/, "RCLONE_CONFIG_STORE_SECRET_ACCESS_KEY=wrong");
    const down = ["RCLONE_CONFIG_STORE_ENDPOINT=https://127.0.0.1:9", "RCLONE_LOW_LEVEL_RETRIES=1"];
    await test.fails(/the store does not list/, ...down);
  });

  it("fails on a stale snapshot, and on one of another cluster", async () => {
    await upload("good", "2 days ago");
    await test.fails(/is too old/);
    await upload("foreign", "3 hours ago");
    await test.fails(/etcd-snapshot-foreign is a snapshot of another cluster/);
  });

  it("passes on the newest snapshot of this cluster", async () => {
    await upload("good", "2 hours ago");
    await test.passes(/^etcd-snapshot-good is restored/);
  });

  it("fails on a snapshot with a changed byte, one that is cut off, and one from the future", async () => {
    await test.sh("cd /tmp; LC_ALL=C sed s/configmaps/configmapz/ good >changed; head -c 16384 good >cut");
    await upload("changed", "1 hour ago");
    await test.fails(/expected sha256/);
    await upload("cut", "30 minutes ago");
    await test.fails(/hash|sha256/);
    await upload("good", "tomorrow");
    await test.fails(/dated in the future/);
  });
});
