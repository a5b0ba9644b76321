import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { execa } from "execa";
import { inOrder } from "../kits/in-order.ts";
import { until } from "../kits/lab/command.ts";
import { PodLab } from "../kits/pods/lab.ts";
import { afterwards } from "./afterwards.ts";
import { installMissing } from "./installed.ts";
import { afterLosingItsVolume } from "./mariadb-lost-volume.ts";
import { MariadbPods, whole } from "./mariadb-pods.ts";
import { RestoreTestPod } from "./restore-test-pod.ts";
import { packagesMissing, podProgramsMissing, requireAll } from "./programs.ts";

describe("MariaDB with what a homelab renders for it", function () {
  inOrder(this);
  this.timeout(120_000);
  const later = afterwards(this);
  let pods: MariadbPods;
  let lab: PodLab;
  let test: RestoreTestPod;

  before(async function () {
    const programs = packagesMissing({ mariadbd: "mariadb-server", rclone: "rclone", busybox: "busybox" });
    requireAll(this, [...podProgramsMissing(), ...programs, ...installMissing("minio")]);
    lab = await PodLab.create();
    later(() => lab.remove());
    pods = await MariadbPods.create(lab, later);
    await pods.job.start();
  });

  it("begins anew where it was killed while it made its own tables", async () => {
    await pods.server.start();
    const data = pods.server.volume("data");
    await until("it has begun", () => readdirSync(data).includes("mysql.new"));
    await pods.server.kill();
    assert.deepEqual(readdirSync(data), ["lost", "mysql.new", "scratch"]);
    const kept = pods.kept();
    await pods.server.start();
    await kept;
  });

  it("lets an owner in with TLS alone, and root not at all", async () => {
    assert.equal(whole(await pods.ask("shop", "SELECT DATABASE(), CURRENT_USER()")), "NULL\tshop@%");
    const plain = { tls: ["--skip-ssl"] };
    assert.match((await pods.ask("shop", "SELECT 1", plain)).out, /Access denied/);
    await pods.administer("CREATE USER careless@'%' IDENTIFIED BY 'careless'");
    const careless = { password: "careless" };
    assert.equal(whole(await pods.ask("careless", "SELECT 1", careless)), "1");
    assert.match((await pods.ask("careless", "SELECT 1", { ...plain, ...careless })).out, /Access denied/);
    for (const user of ["root", "mysql", "nobody"])
      assert.match((await pods.ask(user, "SELECT 1")).out, /Access denied/, user);
    const mighty = "SELECT user, host FROM mysql.user WHERE Super_priv = 'Y' ORDER BY user";
    assert.equal(await pods.administer(mighty), "mysql\tlocalhost\nroot\tlocalhost");
  });

  it("makes what is claimed later, and takes a new password, without a restart", async () => {
    whole(await pods.ask("shop", "CREATE TABLE shop.kept (value INT); INSERT INTO shop.kept VALUES (7)"));
    await pods.administer("CREATE DATABASE shopX2");
    const kept = pods.kept();
    pods.claim({ shop: "the-second-password", shop_2: "of-another" });
    await kept;
    assert.match((await pods.ask("shop", "SELECT 1", { password: "the-first-password" })).out, /Access denied/);
    assert.equal(whole(await pods.ask("shop", "SELECT value FROM shop.kept")), "7");
    // With the first change, there was another certificate, too.
    const serial = "openssl x509 -noout -serial";
    const served = `openssl s_client -starttls mysql -connect 127.0.0.1:3306 2>/dev/null </dev/null | ${serial}`;
    const [shown, held] = whole(await pods.server.exec(["sh", "-c", `${served}; ${serial} -in /tls/tls.crt`])).split(
      "\n",
    );
    assert.equal(shown, held);
    // Not shopX2, though _ stands for any character in a grant.
    assert.equal(whole(await pods.ask("shop_2", "SHOW DATABASES")), "information_schema\nshop_2");
  });

  it("keeps the data of a claim that is gone, says so, and locks its owner out until it is back", async () => {
    whole(await pods.ask("shop_2", "CREATE TABLE shop_2.kept (value INT)"));
    const [gone, back] = [{ shop: "the-second-password" }, { shop: "the-second-password", shop_2: "of-another" }];
    let kept = pods.kept();
    pods.claim(gone);
    await kept;
    assert.equal(pods.server.said.split("nobody claims the database shop_2 any more: its data stays").length, 2);
    assert.match((await pods.ask("shop_2", "SELECT 1", { password: "of-another" })).out, /account is locked/);
    kept = pods.kept();
    pods.claim(back);
    await kept;
    assert.equal(whole(await pods.ask("shop_2", "SHOW TABLES FROM shop_2")), "kept");
  });

  it("lets who measures in by the socket, without a password and without rights", async () => {
    const asNobody = pods.server.entrance().map((word, at, all) => (all[at - 1] === "--reuid" ? "65534" : word));
    const [program, ...words] = [...asNobody, "mariadb", "--user=nobody", "--batch", "--skip-column-names"];
    const { stdout } = await execa(program, [...words, "--execute=SHOW GRANTS; SHOW GLOBAL STATUS LIKE 'Uptime'"]);
    assert.match(stdout, /^GRANT USAGE ON \*\.\* TO `nobody`@`localhost`[^\n]*\nUptime\t\d+$/);
    assert.match((await pods.server.exec(["mariadb", "--user=nobody", "--execute=SELECT 1"])).out, /Access denied/);
  });

  const sum = "SELECT (SELECT SUM(money) FROM purse) + (SELECT SUM(money) FROM safe)";

  it("is dumped as it was at one moment, while somebody writes", async () => {
    const rows = "SELECT seq AS id, 1000 AS money, REPEAT(MD5(seq), 12) AS note FROM seq_1_to_30000";
    for (const table of ["purse", "safe"])
      whole(
        await pods.ask("shop", `USE shop; CREATE TABLE ${table} (id INT PRIMARY KEY, money INT, note TEXT) AS ${rows}`),
      );
    const payment = "SET purse.money = purse.money - 1, safe.money = safe.money + 1";
    const both = "purse.id = which AND safe.id = 30001 - which";
    whole(
      await pods.ask("shop", `USE shop; CREATE PROCEDURE pay(which INT) UPDATE purse, safe ${payment} WHERE ${both}`),
    );
    const payments = Array.from({ length: 60 }, (_, number) => `CALL pay(${number * 500 + 1})`).join("; ");
    const over = new AbortController();
    const writing = (async () => {
      let rounds = 0;
      for (; !over.signal.aborted; rounds += 1) whole(await pods.ask("shop", `USE shop; ${payments}`));
      return rounds;
    })();
    whole(await pods.dump());
    over.abort();
    assert.ok((await writing) > 1, "nobody wrote meanwhile");
    assert.deepEqual(dumps(), ["shop.sql.gz", "shopX2.sql.gz", "shop_2.sql.gz"]);
  });

  it("is restored by the documented command, all of it, and what was there is put aside", async () => {
    const dump = readFileSync(join(pods.job.volume("files"), "shop.sql.gz"));
    whole(
      await pods.ask("shop", "USE shop; DROP TABLE safe; UPDATE kept SET value = 8; CREATE TABLE later (value INT)"),
    );
    assert.match(
      (await pods.restore("shop", dump.subarray(0, dump.length / 2))).out,
      /no whole dump: nothing was changed/,
    );
    assert.equal(whole(await pods.ask("shop", "SELECT value FROM shop.kept")), "8");

    assert.match(whole(await pods.restore("shop", dump)), /what it held is in .*\nshop is as it was dumped$/);
    assert.equal(whole(await pods.ask("shop", `USE shop; ${sum}`)), "60000000", "money was lost or made");
    assert.equal(whole(await pods.ask("shop", "SHOW TABLES FROM shop")), "kept\npurse\nsafe");
    whole(await pods.ask("shop", "USE shop; CALL pay(1)"));
    const [aside = ""] = readdirSync(join(pods.server.volume("data"), "replaced"));
    const before = readFileSync(join(pods.server.volume("data"), "replaced", aside));
    whole(await pods.restore("shop_before", before));
    assert.equal(await pods.administer("SELECT value FROM shop_before.kept"), "8");
  });

  it("leaves nothing that looks whole where a dump is cut off; the others are stored, and the job fails", async () => {
    whole(await pods.store());
    const stored = (): readonly string[] => inStore("shop");
    assert.equal(stored().length, 1);
    await pods.job.exec(["sh", "-c", "rm /files/*.sql.gz"]);
    const dumping = pods.dump();
    await until("it dumps", () => dumps().includes("shop.new"));
    await pods
      .administer("SELECT CONCAT('KILL ', id) FROM information_schema.processlist WHERE user = 'dumps'")
      .then(async (kill) => pods.administer(kill));
    assert.match((await dumping).out, /shop is not dumped/);
    assert.deepEqual(dumps(), ["failed", "shopX2.sql.gz", "shop_2.sql.gz", "store"]);
    const { code, out } = await pods.store();
    assert.equal(code, 1);
    assert.match(out, /^not dumped: shop *$/m);
    assert.equal(stored().length, 1);
  });

  const inStore = (database: string): readonly string[] =>
    readdirSync(join(pods.job.volume("files"), "store", database), { recursive: true, encoding: "utf8" })
      .filter((path) => path.endsWith(".sql.gz"))
      .sort();
  async function handOver(): Promise<void> {
    await test.sh("rm -rf /tmp/store /tmp/few");
    await execa("cp", ["-a", join(pods.job.volume("files"), "store"), test.pod.volume("scratch")]);
    await execa("chmod", ["-R", "a+rwX", test.pod.volume("scratch")]);
  }
  const age = (when: string) => pods.job.exec(["sh", "-c", `find /files/store -type f | xargs touch -d '${when}'`]);

  it("passes the restore test, which fails on a dump that is cut off, does not load, or changes rows", async () => {
    const env = { RCLONE_CONFIG_STORE_TYPE: "local", FOLDER: "/tmp/store", SETS: "shop=shop" };
    const usr = await lab.image("restore-test", {});
    test = await RestoreTestPod.create(lab, {
      example: "desktops",
      name: "mysql-mariadb-restore-test",
      usr,
      env,
    });
    await handOver();
    await test.passes(/^shop\/\w{12}\/\S+\.sql\.gz is restored, with every row$/m);
    // Few rows are enough from here on.
    await test.sh("cd /tmp; gzip -dc store/shop/*/*.gz | grep -v '^([0-9]*,.*,$' >few; rm -r store/shop/*");
    const sabotage = (filter: string) => test.sh(`(${filter}) </tmp/few >/tmp/store/shop/new.sql.gz`);
    await sabotage("gzip | head -c -30");
    await test.fails(/shop\/new.sql.gz is damaged or cut off/);
    await sabotage("sed 's/^CREATE TABLE `safe`/CREATE TABEL `safe`/' | gzip");
    await test.fails(/does not load/);
    await sabotage("sed 's/`note` text/`note` char(3)/' | gzip");
    await test.fails(/other rows come back/);
  });

  it("never displaces the dumps of a lost database by those of one that was created again", async () => {
    const [good = ""] = inStore("shop");
    await pods.administer("DROP DATABASE shop; DROP DATABASE shop_before; DROP DATABASE shopX2; DROP DATABASE shop_2");
    const kept = pods.kept();
    pods.claim({ shop: "the-third-password" });
    await kept;
    const dumpAndStore = async () => {
      await age("100 days ago");
      await pods.job.exec(["sh", "-c", "rm /files/*.sql.gz"]);
      whole(await pods.dump());
      return pods.store();
    };
    const empty = await dumpAndStore();
    assert.equal(empty.code, 1);
    assert.match(empty.out, /shop is empty, and its last dump is not/);
    assert.deepEqual(inStore("shop"), [good]);

    whole(
      await pods.ask(
        "shop",
        `USE shop; CREATE TABLE odd (id INT, part FLOAT, bytes BLOB, note TEXT, twice INT AS (id * 2));
      INSERT INTO odd (id, part, bytes, note) VALUES (1, 1/3, 0x00FF0A, 'a;\\n(b),'), (2, NULL, '', _utf8mb4 0xF09F8FA0);
      CREATE VIEW seen AS SELECT id FROM odd; CREATE SEQUENCE numbers; CREATE TABLE none (id INT);
      CREATE TRIGGER copied AFTER INSERT ON odd FOR EACH ROW INSERT INTO none VALUES (1)`,
      ),
    );
    assert.match(whole(await dumpAndStore()), /shop has shrunk to less than half/);
    const [first = ""] = inStore("shop").filter((path) => basename(path) !== basename(good));
    await until(
      "a dump has another name",
      () => !first.includes(new Date().toISOString().slice(11, 19).replaceAll(":", "")),
    );
    whole(await dumpAndStore());
    const left = inStore("shop");
    assert.deepEqual(
      [good, `held/${basename(good)}`, first].map((path) => left.includes(path)),
      [true, true, false],
    );
    assert.equal(left.length, 3);
  });

  it("passes the restore test with views, triggers and sequences of an owner whom the temporary server lacks", async () => {
    await handOver();
    await test.passes(/is restored, with every row/);
  });

  afterLosingItsVolume(() => pods);

  const dumps = (): readonly string[] => readdirSync(pods.job.volume("files")).sort();
});
