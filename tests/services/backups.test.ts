import assert from "node:assert/strict";
import { appendFileSync, existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { run, until } from "../kits/lab/command.ts";
import type { BackupLab } from "./backup-lab.ts";
import { fails, withOneBackup } from "./backup-suite.ts";
import { whole } from "./mariadb-pods.ts";

const whenFull = process.env["ISTHMUS_FULL"] === "1" ? it : (): void => undefined;

describe("an application's backups, with restic, MinIO, PostgreSQL and MariaDB", function () {
  this.timeout(240_000);
  let lab: BackupLab;
  let original: string;
  withOneBackup(this, (...made) => ([lab, original] = made));

  const tagged = async (tag: string) => (await lab.snapshots()).filter(({ tags }) => tags.includes(tag));
  const idOf = async (tag: string) => (await tagged(tag))[0]?.short_id ?? "";
  const redate = (when: string) => lab.admin(`restic rewrite --forget --new-time "$(date -d '${when}' '+%F %T')"`);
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

  it("bring back every byte before it starts, also when two pods start at once", async () => {
    assert.match(original, /film\.mp4[^]*Zoë 📷[^]*0x00FF0D0A27/);
    await lab.loseEverything();
    const pods = ["start", "twin"] as const;
    // The kubelet runs an init container again if it fails.
    await Promise.all(pods.map(async (pod) => (await lab.run(pod)).code === 0 || whole(await lab.run(pod))));
    assert.equal(await lab.contents(), original);
  });

  it("pass the restore test, also when a file is written during the backup", async () => {
    await lab.files("echo >log");
    const writer = setInterval(() => {
      appendFileSync(join(lab.library, "log"), "more");
    }, 5);
    whole(
      await lab.run("backup").finally(() => {
        clearInterval(writer);
      }),
    );
    assert.match(whole(await lab.run("test")), /^\{"snapshot":"\w{8}","time":"[-\dT:]+Z","bytes":6\d{6}\}$/m);
  });

  whenFull("are only read where the test's server lacks an extension", async () => {
    await lab.admin(`psql photos -c "UPDATE pg_extension SET extname = 'vchord' WHERE extname = 'earthdistance'"`);
    whole(await lab.run("backup"));
    assert.match(whole(await lab.run("test", { DATABASES: "index" })), /lacks the extension vchord/);
  });

  it("bring back a SQLite database with its log, even if restic read them torn", async () => {
    // Without closing it, so that the row is only in the log.
    const sqlite = async (code: string) =>
      whole(
        await lab
          .pod("start")
          .exec([
            "python3",
            "-uc",
            `import os, sqlite3; db = sqlite3.connect('/isthmus/volumes/library/2026/my state.db'); ${code}; os._exit(0)`,
          ]),
      );
    await sqlite("db.executescript('PRAGMA journal_mode = WAL; CREATE TABLE t AS SELECT 42')");
    const canaries = join(lab.pod("backup").volume("backup-work"), "dumps/.canaries");
    const tear = async () => {
      await until("restic is about to read", () => existsSync(canaries), { everyMs: 5, timeoutMs: 60_000 });
      rmSync(join(lab.library, "2026/my state.db-wal"));
    };
    let tearing: Promise<void> | undefined;
    const running = lab.run("backup", {}, (step) => {
      if (step === "dump-visits") tearing = tear();
    });
    whole(await running);
    await tearing;
    await lab.loseEverything();
    whole(await lab.run("start"));
    assert.equal(
      await sqlite("print(*db.execute('SELECT * FROM t'), *db.execute('PRAGMA integrity_check'))"),
      "(42,) ('ok',)",
    );
  });

  it("have the file of every row, when photos arrive between the steps", async () => {
    await lab.postgres("CREATE TABLE uploads (file text)");
    const upload = async (name: unknown) => {
      await lab.files(`echo >${String(name)}`);
      await lab.postgres(`INSERT INTO uploads VALUES ('${String(name)}')`);
    };
    await upload("first");
    whole(await lab.run("backup", {}, upload));
    await lab.loseEverything();
    whole(await lab.run("start"));
    assert.equal(await lab.postgres("TABLE uploads"), "first");
    await lab.files("test -e first -a -e dump-index");
  });

  it("go back to a point in time, and forward again to what that replaced", async () => {
    await redate("2020-05-01 03:00");
    await lab.files("rm latest; echo new >new.jpg; echo x >>2026/film.mp4");
    await lab.postgres("DELETE FROM assets WHERE id < 9; CREATE TABLE later (id int REFERENCES assets)");
    await lab.mysql("CREATE TABLE later (id INT)");
    whole(await lab.run("backup"));
    await lab.files("echo newest >never-backed-up.jpg");
    const present = await lab.contents();
    const at = (time: string) => ({ AT: String(Date.parse(time) / 1000), DATABASES: "" });
    await fails(lab.run("test", at("2020-05-01T02:59:59Z")), /no such backup. It has: \w+ 2020-05-01T03:00:00Z, /);
    const { snapshot } = JSON.parse(whole(await lab.run("test", at("2020-05-01T03:00:00Z")))) as { snapshot: string };
    for (const held of ["start", "backup"] as const)
      await fails(lab.run(held, { HELD_FOR: snapshot }), /is being restored/);
    whole(await lab.run("restore", { SNAPSHOT: snapshot }));
    assert.equal(await lab.contents(), original);
    whole(await lab.run("restore", { SNAPSHOT: await idOf("before-restore"), DISCARD: "yes" }));
    assert.equal(await lab.contents(), present);
    assert.equal((await tagged("before-restore")).length, 1);
  });

  it("keep 3 last, 7 daily, 4 weekly and 6 monthly, and whatever is held", async () => {
    await redate("2020-06-28 01:00");
    // Today counts as a day, a week and a month. 28 June 2020 was a Sunday.
    const kept = [
      "02-20",
      "03-20",
      "04-20",
      "05-20",
      "06-14",
      "06-21",
      "06-23",
      "06-24",
      "06-25",
      "06-26",
      "06-27",
      "06-28",
    ];
    const gone = ["01-20", "05-19", "06-07", "06-20", "06-22"];
    await lab.admin(`made() { restic backup -q --no-cache --time "2020-$1 03:00:00" --tag "$2" /tmp/key; }
      for day in ${[...kept, ...gone].join(" ")}; do made $day complete & done; made 01-01 complete,held; wait`);
    whole(await lab.run("backup"));
    const days = (await lab.snapshots()).map(({ time }) => time.slice(5, 10));
    assert.deepEqual(days.slice(0, -1), ["01-01", ...kept, "06-28"]);
  });

  describe("sabotage", () => {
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

    it("stale backup", async () => {
      await redate("31 hours ago");
      await fails(lab.run("test"), /is 31 hours old/);
    });

    it("clock moved", async () => {
      await redate("next year");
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
      const allowed = (answer: boolean) =>
        `CREATE OR REPLACE FUNCTION allowed() RETURNS bool RETURN ${String(answer)};`;
      await lab.postgres(`${allowed(true)} ALTER TABLE assets ADD CHECK (allowed()); ${allowed(false)}`);
      whole(await lab.run("backup"));
      await fails(lab.run("test"), /dump of index cannot be loaded/);
      const SNAPSHOT = (await tagged("complete")).at(-1)?.short_id ?? "";
      await fails(lab.run("restore", { SNAPSHOT, DISCARD: "yes" }), /index could not be prepared/);
      assert.equal(await lab.postgres("SELECT count(*) FROM assets"), "500");
    });

    it("archive of another incarnation: neither side is overwritten", async () => {
      await lab.files("rm -r .isthmus-backup; echo other >other.jpg");
      const other = await lab.contents();
      assert.match(whole(await lab.run("start")), /library already has data/);
      await fails(lab.run("backup"), /backups of library are of another installation/);
      whole(await lab.run("backup", { ACCEPT: "yes" }));
      assert.equal((await tagged("held")).length, 1);
      await comesBackAs(other);
    });

    it("volume emptied, then nearly empty: the good copy outlives retention", async () => {
      await lab.files("rm -rf 2026 latest .hidden");
      await fails(lab.run("backup"), /library is empty, and its last backup is not/);
      await lab.files("echo >settings");
      whole(await lab.run("backup", { KEEP: "--keep-last 1" }));
      whole(await lab.run("restore", { SNAPSHOT: await idOf("held"), DISCARD: "yes" }));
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
      assert.equal((await tagged("pending")).length, 1);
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
});
