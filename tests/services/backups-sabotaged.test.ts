import assert from "node:assert/strict";
import { appendFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { run, until } from "../kits/lab/command.ts";
import { hoursAgo, type BackupLab } from "./backup-lab.ts";
import { fails, whenFull, withOneBackup } from "./backup-suite.ts";
import { whole } from "./mariadb-pods.ts";

describe("an application's backups under sabotage", function () {
  this.timeout(240_000);
  let lab: BackupLab;
  let original: string;
  withOneBackup(this, (...made) => ([lab, original] = made));

  const filmPack = "$(cd /tmp/good; ls -S data/*/* | sed -n 1p)";

  async function comesBackAs(contents: string): Promise<void> {
    await lab.loseEverything();
    whole(await lab.run("start"));
    assert.equal(await lab.contents(), contents);
  }

  async function doesNotStartEmpty(why: RegExp, more = {}): Promise<void> {
    await lab.loseEverything();
    await fails(lab.run("start", more), why);
    await fails(lab.run("backup", more), /library is not the data that home\/photos started with/);
  }

  it("store down: an empty volume waits, a full one starts", async () => {
    const soon = { ANSWER_SECONDS: "1" };
    lab.tell({ repository: "s3:https://store.example.com:9/backups/restic/home/photos" });
    whole(await lab.run("start", soon));
    await fails(lab.run("test", soon), /store of home\/photos cannot be read/);
    await doesNotStartEmpty(/store of home\/photos cannot be read/, soon);
    lab.tell({});
    whole(await lab.run("start"));
    assert.equal(await lab.contents(), original);
  });

  it("wrong key, revoked account, store not linked", async () => {
    lab.tell({ password: "another" });
    for (const job of ["test", "backup"] as const) await fails(lab.run(job), /password does not open/);
    await doesNotStartEmpty(/password does not open/);
    lab.tell({ "secret-key": "revoked" });
    await fails(lab.run("start", { ANSWER_SECONDS: "1" }), /cannot be read/);
    lab.tell({ repository: "" });
    await fails(lab.run("start"), /is not known yet/);
  });

  it("empty bucket", async () => {
    await lab.admin("mc rm -r --force $REPO");
    await fails(lab.run("test"), /has no backups/);
    await fails(lab.run("restore", { SNAPSHOT: "0a" }), /has no backups/);
    assert.equal(await lab.contents(), original);
  });

  it("empty bucket and empty volumes: only the state knows that this is no first installation", async () => {
    const old = { "first-deployed": hoursAgo(7) };
    const refused = /first deployed at 20.*but library is empty and the store has no backups/;
    lab.tell(old);
    await lab.admin("mc rm -r --force $REPO");
    await doesNotStartEmpty(refused);
    assert.equal(await lab.admin("mc ls -r store/backups"), "");
    for (const told of [{ ...old, "start-empty-until": hoursAgo(1) }, { "first-deployed": "" }]) {
      lab.tell(told);
      await fails(lab.run("start"), /the store has no backups/);
    }
    lab.tell(old);
    await lab.admin("mc mirror /tmp/good/keys $REPO/keys; mc cp /tmp/good/config $REPO/config");
    await fails(lab.run("start"), refused);
    lab.tell({ ...old, "start-empty-until": hoursAgo(-1) });
    assert.match(whole(await lab.run("start")), /library has no backup yet and starts empty/);
  });

  it("repository without its config", async () => {
    await lab.admin("mc rm $REPO/config");
    await doesNotStartEmpty(/no usable repository/);
  });

  it("damaged snapshot, then none at all", async () => {
    await lab.admin("head -c 99 /dev/urandom >/tmp/bad; mc cp /tmp/bad $REPO/snapshots/$(ls /tmp/good/snapshots)");
    await doesNotStartEmpty(/snapshot of home\/photos is damaged/);
    await lab.admin("mc rm -r --force $REPO/snapshots");
    await fails(lab.run("start"), /has data but no complete backup/);
  });

  it("truncated repository", async () => {
    await lab.admin(`head -c 1M /tmp/good/${filmPack} >/tmp/bad; mc cp /tmp/bad $REPO/${filmPack}`);
    await fails(lab.run("test"), /repository of home\/photos is damaged/);
    await doesNotStartEmpty(/could not be restored completely/);
  });

  whenFull("bit rot", async () => {
    await lab.admin(
      `cp /tmp/good/${filmPack} /tmp/bad; echo rotten | dd of=/tmp/bad bs=1M seek=2 conv=notrunc; mc cp /tmp/bad $REPO/${filmPack}`,
    );
    await fails(lab.run("test"), /is damaged|cannot be restored/);
  });

  it("database turns a new pod away at first", async () => {
    await lab.admin("psql -c 'ALTER DATABASE photos CONNECTION LIMIT 0'");
    const running = lab.run("backup");
    await until("it was turned away", () => lab.servers.said.includes("too many connections"));
    await lab.admin("psql -c 'ALTER DATABASE photos CONNECTION LIMIT -1'");
    whole(await running);
  });

  it("stale backup", async () => {
    await lab.redate("31 hours ago");
    await fails(lab.run("test"), /is 31 hours old/);
  });

  it("clock moved", async () => {
    await lab.redate("next year");
    for (const job of ["test", "backup"] as const) await fails(lab.run(job), /dated in the future/);
    await lab.files("echo >today.jpg");
    whole(await lab.run("backup", { ACCEPT: "yes" }));
    await comesBackAs(await lab.contents());
  });

  it("canary gone from a repository that restic finds in order", async () => {
    await lab.admin("restic rewrite --forget --exclude film.mp4; restic check");
    await fails(lab.run("test"), /film\.mp4: FAILED[^]*not what was written/);
  });

  whenFull("a dump that does not load: the test fails, and a restore leaves the database as it is", async () => {
    const allowed = (answer: boolean) => `CREATE OR REPLACE FUNCTION allowed() RETURNS bool RETURN ${String(answer)};`;
    await lab.postgres(`${allowed(true)} ALTER TABLE assets ADD CHECK (allowed()); ${allowed(false)}`);
    whole(await lab.run("backup"));
    await fails(lab.run("test"), /dump of index cannot be loaded/);
    const SNAPSHOT = (await lab.tagged("complete")).at(-1)?.short_id ?? "";
    await fails(lab.run("restore", { SNAPSHOT, DISCARD: "yes" }), /index could not be prepared/);
    assert.equal(await lab.postgres("SELECT count(*) FROM assets"), "500");
  });

  it("archive of another incarnation: neither side is overwritten", async () => {
    await lab.files("rm -r .isthmus-backup; echo other >other.jpg");
    const other = await lab.contents();
    assert.match(whole(await lab.run("start")), /library already has data/);
    await fails(lab.run("backup"), /backups of library are of another installation/);
    whole(await lab.run("backup", { ACCEPT: "yes" }));
    assert.equal((await lab.tagged("held")).length, 1);
    await comesBackAs(other);
  });

  it("volume emptied, then nearly empty: the good copy outlives retention", async () => {
    await lab.files("rm -rf 2026 latest .hidden");
    await fails(lab.run("backup"), /library is empty, and its last backup is not/);
    await lab.files("echo >settings");
    whole(await lab.run("backup", { KEEP: "--keep-last 1" }));
    whole(await lab.run("restore", { SNAPSHOT: await lab.idOf("held"), DISCARD: "yes" }));
    assert.equal(await lab.contents(), original);
  });

  it("databases replaced under the running application, which migrates them", async () => {
    await lab.newDatabases();
    await lab.postgres("CREATE TABLE assets (id int)");
    await fails(lab.run("backup"), /index is not the data/);
    assert.match(whole(await lab.run("start")), /Restoring visits/);
    await fails(lab.run("backup"), /backups of index are of another installation/);
  });

  it("unreadable file: the snapshot that restic saves anyway is never used", async () => {
    await lab.files("chmod 0 2026/film.mp4");
    await fails(lab.run("backup"), /incomplete and does not count/);
    assert.equal((await lab.tagged("pending")).length, 1);
    await comesBackAs(original);
  });

  it("full disk: the application waits, and the restore continues when there is room", async () => {
    await run("mount", ["-o", "remount,size=8m", lab.library]);
    await lab.loseEverything();
    const filler = join(lab.library, "lost+found/filler");
    appendFileSync(filler, Buffer.alloc(5e6));
    await fails(lab.run("start"), /no space left/i);
    await fails(lab.run("backup"), /half restored/);
    rmSync(filler);
    await run("mount", ["-o", "remount,size=64m", lab.library]);
    whole(await lab.run("start"));
    assert.equal(await lab.contents(), original);
  });

  it("killed run: the next one removes its lock", async () => {
    await lab.files("head -c 8M /dev/urandom >large.mp4");
    const pod = lab.pod("backup");
    const shape = (...words: string[]) => pod.inNetwork(["tc", "qdisc", ...words]);
    await shape(..."add dev eth0 root tbf rate 1mbit burst 64k latency 1s".split(" "));
    const killed = lab.run("backup");
    const locks = () => lab.admin("restic list locks --no-lock --no-cache");
    await until("it holds a lock", async () => (await locks()) !== "", { timeoutMs: 50_000 });
    // The pod sees only its own processes. As it keeps its name, the lock is stale at once instead of after 30 minutes.
    await pod.exec(["bash", "-c", "kill -KILL $(pidof sh restic)"]);
    await fails(killed, /^/);
    await shape("del", "dev", "eth0", "root");
    assert.equal((await lab.snapshots()).length, 1);
    assert.match(whole(await lab.run("backup")), /removed 1 locks/);
    await comesBackAs(await lab.contents());
  });
});
