import assert from "node:assert/strict";
import { appendFileSync, existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { until } from "../kits/lab/command.ts";
import type { BackupLab } from "./backup-lab.ts";
import { fails, whenFull, withOneBackup } from "./backup-suite.ts";
import { whole } from "./mariadb-pods.ts";

describe("an application's backups, with restic, MinIO, PostgreSQL and MariaDB", function () {
  this.timeout(240_000);
  let lab: BackupLab;
  let original: string;
  withOneBackup(this, (...made) => ([lab, original] = made));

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

  whenFull("are loaded without indexes where the test's server lacks an extension", async () => {
    await lab.admin(`psql photos -c "UPDATE pg_extension SET extname = 'vchord' WHERE extname = 'earthdistance'"`);
    whole(await lab.run("backup"));
    assert.match(
      whole(await lab.run("test", { DATABASES: "index" })),
      /lacks the extension vchord, so all rows are loaded/,
    );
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
    await lab.redate("2020-05-01 03:00");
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
    const restore = async () => whole(await lab.run("restore", { SNAPSHOT: snapshot, ATTEMPT: "1" }));
    await restore();
    assert.ok((await restore()).includes(`"${await lab.idOf("before-restore")}"`), "a second try names the same undo");
    assert.equal(await lab.contents(), original);
    whole(await lab.run("restore", { SNAPSHOT: await lab.idOf("before-restore"), DISCARD: "yes" }));
    assert.equal(await lab.contents(), present);
    assert.equal((await lab.tagged("before-restore")).length, 1);
  });

  it("keep 3 last, 7 daily, 4 weekly and 6 monthly, and whatever is held", async () => {
    await lab.redate("2020-06-28 01:00");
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
});
