import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { until } from "../kits/lab/command.ts";
import { whole, type MariadbPods } from "./mariadb-pods.ts";

const away = { RCLONE_CONFIG_STORE_ENDPOINT: "https://127.0.0.1:9", RCLONE_LOW_LEVEL_RETRIES: "1" };
const old = { "first-deployed": "2020-01-01T00:00:00Z" };
const declared = /are as they are declared/;
/** The first is said while the server has no account for any other host. */
const turnedAway = /is not allowed to connect|Access denied/;

/** Tests of a running server whose `shop` has tables, and whose bucket is still empty. */
export function afterLosingItsVolume(running: () => MariadbPods): void {
  const onVolume = (path: string): string => join(running().server.volume("data"), path);
  const ask = async (sql: string): Promise<string> => whole(await running().ask("shop", `USE shop; ${sql}`));
  const content = "SELECT id, MD5(bytes), note FROM odd UNION SELECT COUNT(*), '', '' FROM seen";
  const realDump = (): Buffer => readFileSync(join(running().job.volume("files"), "shop.sql.gz"));
  let written: string;

  it("does not start on an empty volume while the store is away, not linked, or has no dumps", async () => {
    const pods = running();
    // In a dump, it is longer than the 16 MiB that the server takes at once.
    await ask("ALTER TABLE odd MODIFY bytes LONGBLOB; INSERT INTO odd (id, bytes) VALUES (3, REPEAT('x', 9000000))");
    written = await ask(content);
    whole(await pods.dump());
    for (const [changes, why] of [
      [{ store: away }, /the store does not list/],
      [{ store: away, firstStart: { "start-empty-until": "2020-01-01T23:59:59Z" } }, /the store does not list/],
      [{ store: { RCLONE_CONFIG_STORE_TYPE: "" }, firstStart: old }, /is not linked/],
      [{ firstStart: old }, /the store has no dumps/],
    ] as const) {
      await pods.loseVolume(changes);
      await pods.startUntil(new RegExp(`${why.source}.*The server waits`));
      assert.equal(existsSync(onVolume("mysql")), false);
    }
  });

  it("restores the newest dump before its owner is let in, also when it is killed halfway", async () => {
    const pods = running();
    await pods.loseVolume({ firstStart: old });
    await pods.sh(`echo older | rclone rcat "store:$FOLDER/shop/z/older.sql.gz"
      rclone touch --timestamp 2020-01-01T00:00:00 "store:$FOLDER/shop/z/older.sql.gz"
      printf 'CREATE TABLE half (id INT); DO SLEEP(600);\\n-- Dump completed\\n' | gzip |
        rclone rcat "store:$FOLDER/shop/a/newest.sql.gz"
      echo held | rclone rcat "store:$FOLDER/shop/held/put-aside.sql.gz"`);
    await pods.startUntil(/shop will be restored from shop\/a\/newest/);
    const half = ["mariadb", "--execute=SELECT 1 FROM shop.half"];
    await until("it is half loaded", async () => (await pods.server.exec(half)).code === 0, { timeoutMs: 60_000 });
    assert.match((await pods.ask("shop", "SELECT 1")).out, turnedAway);
    await pods.server.kill();

    // The dump that stalled stood in for this one.
    writeFileSync(onVolume("lost/shop.sql.gz"), realDump());
    await pods.startUntil(declared);
    assert.equal(await ask(content), written);
    assert.doesNotMatch(await ask("SHOW TABLES"), /half/);
    assert.equal(await pods.administer("SELECT @@global.max_allowed_packet"), String(16 * 2 ** 20));
  });

  it("keeps what was written since, and starts without the store", async () => {
    const pods = running();
    await ask("DELETE FROM odd WHERE id > 1");
    await pods.server.kill();
    pods.change({ store: away, firstStart: old });
    await pods.startUntil(declared);
    assert.equal(await ask("SELECT COUNT(*) FROM odd"), "1");
  });

  it("keeps the owner out where the newest dump does not load, until a person restores another", async () => {
    const pods = running();
    await pods.sh(`printf 'CREATE TABLE half (id INT); nonsense;\\n-- Dump completed\\n' | gzip |
      rclone rcat "store:$FOLDER/shop/a/broken.sql.gz"`);
    await pods.loseVolume();
    await pods.startUntil(/the last dump of shop does not load, so its owner stays out/);
    assert.match((await pods.ask("shop", "SELECT 1")).out, turnedAway);
    assert.equal(await pods.administer("SHOW DATABASES LIKE 'shop'"), "");
    const kept = pods.kept();
    whole(await pods.restore("shop", realDump()));
    await kept;
    assert.equal(await ask(content), written);
  });

  it("starts without its data where a person says so", async () => {
    const pods = running();
    await pods.loseVolume({ store: away, firstStart: { ...old, "start-empty-until": "2999-01-01T23:59:59Z" } });
    await pods.server.start();
    await until("it has begun", () => existsSync(onVolume("mysql.new")) || existsSync(onVolume("mysql")));
  });
}
