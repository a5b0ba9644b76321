import assert from "node:assert/strict";
import { PodLab } from "../kits/pods/lab.ts";
import type { Ran } from "../kits/pods/pod.ts";
import { afterwards } from "./afterwards.ts";
import { BackupLab } from "./backup-lab.ts";
import { installMissing } from "./installed.ts";
import { whole } from "./mariadb-pods.ts";
import { packagesMissing, podProgramsMissing, requireAll } from "./programs.ts";
import { cheapKey } from "./restic-key.ts";

export const whenFull = process.env["ISTHMUS_FULL"] === "1" ? it : (): void => undefined;

export async function fails(running: Promise<Ran>, why: RegExp): Promise<void> {
  const { code, out } = await running;
  assert.notEqual(code, 0, out);
  assert.match(out, why);
}

async function use(lab: BackupLab): Promise<void> {
  await lab.files(String.raw`mkdir -p '2026/Köln [*]' empty; head -c 6M /dev/urandom >2026/film.mp4; ln -s 2026/film.mp4 latest
    for name in 'a $HOME, b?.jpg' 'back\slash' $'two\nlines' -rf 'blank '; do head -c 9000 /dev/urandom >"2026/Köln [*]/$name"; done
    echo private >.hidden; chmod 400 .hidden`);
  await lab.postgres(`CREATE SCHEMA faces; CREATE TABLE faces.known (name text); INSERT INTO faces.known VALUES ('Zoë 📷');
    CREATE TABLE assets (id serial PRIMARY KEY, sum bytea, place cube);
    INSERT INTO assets (sum, place) SELECT sha256(n::text::bytea), cube(n) FROM generate_series(1, 500) n`);
  await lab.mysql(`CREATE TABLE seen (id INT PRIMARY KEY AUTO_INCREMENT, who TEXT, raw BLOB); CREATE VIEW people AS SELECT who FROM seen;
    CREATE TRIGGER tidy BEFORE INSERT ON seen FOR EACH ROW SET NEW.who = trim(NEW.who); CREATE PROCEDURE one() SELECT 1;
    INSERT INTO seen (who, raw) VALUES ('Zoë 📷', x'00ff0d0a27')`);
}

/** Every test of the suite begins with an application that has data and one good backup of it. */
export function withOneBackup(suite: Mocha.Suite, ready: (lab: BackupLab, contents: string) => void): void {
  const later = afterwards(suite);
  let lab: BackupLab;

  suite.beforeAll(async function () {
    const packages = packagesMissing({
      mariadbd: "mariadb-server",
      pg_ctlcluster: "postgresql",
      busybox: "busybox",
      jq: "jq",
    });
    requireAll(this, [
      ...podProgramsMissing(),
      ...packages,
      ...(["restic", "minio", "mc"] as const).flatMap(installMissing),
    ]);
    const pods = await PodLab.create();
    later(() => pods.remove());
    lab = await BackupLab.create(pods);
    await lab.loseEverything();
    assert.match(whole(await lab.run("start")), /library has no backup yet and starts empty/);
    const key = cheapKey(await lab.admin("restic --no-cache cat masterkey"), "backupPassword");
    await lab.admin(
      "cat >/tmp/key; mc rm -r --force $REPO/keys; mc cp /tmp/key $REPO/keys/$(sha256sum </tmp/key | cut -c -64)",
      key,
    );
    await use(lab);
    whole(await lab.run("backup"));
    await lab.admin("mc mirror $REPO /tmp/good");
    ready(lab, await lab.contents());
  });

  suite.beforeEach(async () => {
    lab.tell({});
    await lab.admin("mc rm -r --force store/backups; mc mirror /tmp/good $REPO; rm -rf /tmp/.cache");
    await lab.loseEverything();
    whole(await lab.run("start"));
  });
}
