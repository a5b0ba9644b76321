/** Data disks, as loop devices with real file systems. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";

import type { Host } from "../../kits/lab/hosts.ts";
import { prepared, refused, useLab } from "../../kits/systems/preparing.ts";
import { fileTimes, install, printed } from "../../kits/systems/systems.ts";

describe("preparing data disks", () => {
  const lab = useLab(["pc"]);
  const disk = { uuid: randomUUID(), mountPath: "/var/lib/rancher" };
  let host: Host, first: string, second: string;
  before(async () => {
    host = await install(lab.host("pc"), "ubuntu");
    [first, second] = [await lab.disks.plug(host), await lab.disks.plug(host)];
  });

  const mkfs = `mkfs.ext4 -q -U ${disk.uuid}`;
  const cases: Readonly<Record<string, readonly [setUp: string, cause: RegExp]>> = {
    "has another file system": ["mkfs.ext4 -q $A", /is not blank, so it is not formatted: it holds ext4 /],
    "has a partition table": [String.raw`printf '\125\252' | dd of=$A bs=1 seek=510`, /it holds dos$/],
    "has data without a signature": ["echo secret | dd of=$A bs=1M seek=2", /data of an unknown kind$/],
    "is swap": [`mkswap -U ${disk.uuid} $A`, /holds swap, not ext4 or XFS$/],
    "has a clone": [`${mkfs} $A; ${mkfs} $B`, /both have the UUID/],
    "is mounted elsewhere": [`${mkfs} $A; mount $A /mnt`, /is mounted on \/mnt, not on/],
    "would hide files": ["touch $P/etcd", /has files, which the disk would hide$/],
    "would hide another disk": ["mkfs.ext4 -q $B; mount $B $P", /and its UUID is not/],
    "would hide a mount": ["mkfs.ext4 -q $B; mkdir $P/below; mount $B $P/below", /is mounted below/],
    "contradicts /etc/fstab": ["echo LABEL=old $P ext4 nofail >>/etc/fstab", /mounts LABEL=old on/],
  };
  for (const [name, [setUp, cause]] of Object.entries(cases)) {
    it(`changes nothing where the disk ${name}`, async () => {
      const names = `A=${first} B=${second} P=${disk.mountPath}`;
      const state = async () => [await fileTimes(host), await host.ok(`findmnt -S ${first} || cksum ${first}`)];
      await host.ok(`set -e; ${names}; ${setUp}`);
      const was = await state();
      assert.match(await refused(host, { data: [{ ...disk, formatIfBlank: first }] }), cause);
      assert.deepEqual(await state(), was);
      await host.ok(
        `${names}; umount $A $B; rm -f $P/etcd; sed -i /=old/d /etc/fstab; head -c 32M /dev/zero | tee $A >$B`,
      );
    });
  }

  it("names a disk that is missing", async () => {
    assert.equal(await refused(host, { data: [disk] }), `no disk has the UUID ${disk.uuid} for /var/lib/rancher`);
  });

  it("formats a blank disk once, mounts another with its data, and has both after a boot", async () => {
    const other = { uuid: randomUUID(), mountPath: "/var/lib/longhorn" };
    await host.ok(`mkdir /tmp/old; echo old >/tmp/old/file; mkfs.ext4 -q -U ${other.uuid} -d /tmp/old ${second}`);
    const data = [{ ...disk, formatIfBlank: first }, other];
    await host.ok("mkdir -p /var/lib/rancher/made/early");
    await prepared(host, { data });
    await host.ok("echo new >/var/lib/rancher/file");
    await host.powerCycle();
    assert.equal(await prepared(host, { data }), "");
    assert.equal(await printed(host, "cat /var/lib/{longhorn,rancher}/file"), "old\nnew");
  });

  it("has systemd boot without a disk, and lets nobody write in its place", async () => {
    await host.ok("mkdir /tmp/units; /usr/lib/systemd/system-generators/systemd-fstab-generator /tmp/units{,,}");
    assert.match(await printed(host, "ls /tmp/units/local-fs.target.wants"), /var-lib-rancher.mount/);
    assert.match((await host.run("umount /var/lib/rancher && touch /var/lib/rancher/x")).stderr, /not permitted/);
    assert.equal(await printed(host, "ls -A /var/lib/rancher"), "");
  });
});
