/** What databases archive to and begin with, as it is rendered: the real PostgreSQL and Barman, with MinIO as the store. */
import assert from "node:assert/strict";
import { appendFileSync, copyFileSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { userInfo } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { execa } from "execa";
import { exampleFolder } from "../../cli/lib/examples.ts";
import { alertsOf } from "../../components/services/data/cloudnative-pg/alerts.ts";
import type { CnpgArgs } from "../../components/services/data/cloudnative-pg/schema.ts";
import { summaryRules } from "../../components/services/observability/monitoring/alert-rules.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { alertsFire } from "../kits/alerts/promtool.ts";
import { inOrder } from "../kits/in-order.ts";
import { until } from "../kits/lab/command.ts";
import { withoutCharts } from "../kits/proofs/chart-data.ts";
import { afterwards } from "./afterwards.ts";
import { itPassesItsRestoreTest } from "./archive-restore-test.ts";
import { archiveOf, barmanOptions, madeAt, sourceOf, targetTimeOf } from "./barman.ts";
import { installedFolder, installMissing } from "./installed.ts";
import { postgresqlMissing, postgresqlPrograms } from "./postgresql-cluster.ts";
import { exporter, replicationMetrics } from "./postgresql-exporter.ts";
import { asNobody, freePort, giveAll, start, workFolder, type Running } from "./process.ts";
import { packagesMissing, requireAll } from "./programs.ts";

const account = { AWS_ACCESS_KEY_ID: "backups-site-a", AWS_SECRET_ACCESS_KEY: "the-secret-of-the-account" };

describe("archives of databases, by the real PostgreSQL and Barman", function () {
  inOrder(this);
  const later = afterwards(this);
  let folder: ReturnType<typeof workFolder>;
  let bin = "";
  let endpoint = "";

  before(async function () {
    requireAll(this, [
      ...postgresqlMissing(),
      ...packagesMissing({ "barman-cloud-backup": "barman-cli-cloud", [exporter]: exporter, promtool: "prometheus" }),
      ...installMissing("minio"),
    ]);
    bin = postgresqlPrograms() ?? "";
    folder = workFolder("archives");
    later(() => {
      folder.remove();
    });
    mkdirSync(file("sockets"));
    // As the rendered store calls it; nobody may look into the home of whoever installed the program.
    mkdirSync(file("store/site-a"), { recursive: true });
    copyFileSync(join(installedFolder("minio"), "bin/minio"), file("minio"));
    giveAll(folder.path);
    await startStore();
  });

  const file = (name: string): string => join(folder.path, name);
  const variables = (): string[] => Object.entries(account).map(([name, value]) => `${name}=${value}`);

  async function startStore(): Promise<void> {
    const port = await freePort();
    endpoint = `http://127.0.0.1:${port}`;
    const root = [
      `MINIO_ROOT_USER=${account.AWS_ACCESS_KEY_ID}`,
      `MINIO_ROOT_PASSWORD=${account.AWS_SECRET_ACCESS_KEY}`,
    ];
    const server = [file("minio"), "server", file("store"), "--address", `127.0.0.1:${port}`];
    const minio = start("env", [...root, ...server], folder.path);
    later(() => minio.stop());
    await until("the store answers", () => minio.said().includes("API: "), { timeoutMs: 60_000 });
  }

  /** What a program says, and whether it was content. */
  async function run(program: string, args: readonly string[]): Promise<{ code: number; out: string }> {
    const { exitCode, all } = await execa(...asNobody("env", [...variables(), program, ...args]), {
      reject: false,
      all: true,
      cwd: folder.path,
      env: { HOME: folder.path },
    });
    return { code: exitCode ?? -1, out: all };
  }

  async function must(program: string, args: readonly string[]): Promise<string> {
    const { code, out } = await run(program, args);
    assert.equal(code, 0, out);
    return out;
  }

  interface Server {
    readonly port: number;
    readonly running: Running;
  }

  async function startServer(name: string, settings: Readonly<Record<string, string>>): Promise<Server> {
    const port = await freePort();
    const own = { listen_addresses: "", unix_socket_directories: file("sockets"), ...settings };
    const lines = Object.entries(own).map(([key, value]) => `${key} = '${value.replaceAll("'", "''")}'\n`);
    appendFileSync(join(file(name), "postgresql.conf"), lines.join(""));
    const systemUser = process.getuid?.() === 0 ? "nobody" : userInfo().username;
    writeFileSync(join(file(name), "pg_ident.conf"), `local ${systemUser} postgres\n`);
    giveAll(file(name));
    const postgres = [join(bin, "postgres"), "-D", file(name), "-p", String(port)];
    const running = start("env", [...variables(), ...postgres], folder.path);
    later(() => running.stop("SIGKILL"));
    await until(`${name} answers`, async () => {
      if (running.ended()) throw new Error(`${name} ended: ${running.said()}`);
      return (await run(join(bin, "psql"), psql(port, "select 1"))).code === 0;
    });
    return { port, running };
  }

  const target = (port: number): string => `host=${file("sockets")} port=${port} user=postgres dbname=postgres`;
  const psql = (port: number, sql: string): string[] => [
    ...["--no-psqlrc", "--tuples-only", "--no-align", "--quiet"],
    ...["--command", sql, target(port)],
  ];
  const ask = async ({ port }: Server, sql: string): Promise<string> =>
    (await must(join(bin, "psql"), psql(port, sql))).trim();

  const copy = async ({ port }: Server, options: readonly string[]) =>
    must("barman-cloud-backup", ["--user", "postgres", "--host", file("sockets"), "--port", String(port), ...options]);
  async function newestCopy(place: readonly string[]): Promise<string> {
    const list = JSON.parse(await must("barman-cloud-backup-list", ["--format", "json", ...place])) as {
      readonly backups_list: readonly { readonly backup_id: string }[];
    };
    return list.backups_list.at(-1)?.backup_id ?? "";
  }

  const archivingTo = (made: ReturnType<typeof madeAt>) => {
    const options = barmanOptions(made.store, { endpoint, archive: archiveOf(made.cluster) }).archivingLog;
    return { archive_mode: "on", archive_command: ["barman-cloud-wal-archive", ...options, "%p"].join(" ") };
  };
  const barmanRefuses = (made: ReturnType<typeof madeAt>, archive = archiveOf(made.cluster)) =>
    run("barman-cloud-check-wal-archive", barmanOptions(made.store, { endpoint, archive }).place);
  const filesIn = (archive: string): string[] =>
    readdirSync(file(`store/site-a/postgresql/${archive}`), { recursive: true, encoding: "utf8" }).sort();

  const first = { time: new Date("2026-12-24T10:51:07Z"), archive: "main-20261224-105107" };
  let leading: Server;
  let goodTime = "";
  /** What an exporter gave of each, where the chart with its queries is at hand. */
  const scraped = new Map<"source" | "copy" | "promoted", ReadonlyMap<string, string>>();
  async function scrape(name: "source" | "copy" | "promoted", { port }: Server): Promise<void> {
    if (withoutCharts === undefined)
      scraped.set(name, await replicationMetrics(`${target(port)} sslmode=disable`, folder.path));
  }

  it("a new cluster finds its archive empty, and has its log and a copy there", async () => {
    const made = madeAt(first.time, {}, { endpoint });
    assert.equal(archiveOf(made.cluster), first.archive);
    const { code, out } = await barmanRefuses(made);
    assert.equal(code, 0, out);
    await must(join(bin, "initdb"), ["-D", file("first"), "--username=postgres", "--auth=trust", "--data-checksums"]);
    leading = await startServer("first", archivingTo(made));
    await ask(leading, "create table photos (name text)");
    const { copying } = barmanOptions(made.store, { endpoint, archive: first.archive });
    await copy(leading, copying);
    await ask(leading, "insert into photos values ('before')");
    await sleep(1_100);
    goodTime = await ask(leading, "select to_char(now() at time zone 'UTC', 'YYYY-MM-DD\"T\"HH24:MI:SS.MS\"Z\"')");
    await ask(leading, "delete from photos");
    await ask(leading, "select pg_switch_wal()");
    await until("the log is archived", async () => {
      const waiting = "select count(*) from pg_ls_archive_statusdir() where name like '%.ready'";
      return (await ask(leading, waiting)) === "0";
    });
    await leading.running.stop("SIGINT");
  });

  itPassesItsRestoreTest(() => ({ ...first, endpoint, bin, work: file("work"), run, files: filesIn(first.archive) }));

  it("one that is made again is refused the archive of the one before, and gets another", async () => {
    const again = madeAt(new Date("2026-12-25T08:00:00Z"), {}, { endpoint });
    const refused = await barmanRefuses(again, first.archive);
    assert.notEqual(refused.code, 0);
    assert.match(refused.out, /Expected empty archive/);
    assert.equal(archiveOf(again.cluster), "main-20261225-080000");
    const { code, out } = await barmanRefuses(again);
    assert.equal(code, 0, out);
  });

  it("one that begins with a backup is as it was at that time, and leaves that archive as it is", async () => {
    const before = filesIn(first.archive);
    const restore = { from: first.archive, until: goodTime };
    const made = madeAt(new Date("2026-12-25T09:00:00Z"), { restore }, { endpoint });
    assert.equal(sourceOf(made.cluster), first.archive);
    const { place } = barmanOptions(made.store, { endpoint, archive: sourceOf(made.cluster) });
    await must("barman-cloud-restore", [...place, await newestCopy(place), file("restored")]);
    writeFileSync(join(file("restored"), "recovery.signal"), "");
    // https://github.com/cloudnative-pg/plugin-barman-cloud/blob/v0.13.0/internal/cnpgi/restore/restore.go (getRestoreWalConfig)
    const restored = await startServer("restored", {
      ...archivingTo(made),
      restore_command: ["barman-cloud-wal-restore", ...place, "%f", "%p"].join(" "),
      recovery_target_time: targetTimeOf(made.cluster),
      recovery_target_action: "promote",
    });
    await until("it is written", async () => (await ask(restored, "select pg_is_in_recovery()")) === "f");
    assert.equal(await ask(restored, "select string_agg(name, ',') from photos"), "before");
    await ask(restored, "select pg_switch_wal()");
    await until("it archives", () => {
      const archives = readdirSync(file("store/site-a/postgresql"));
      return archives.includes("main-20261225-090000");
    });
    assert.deepEqual(filesIn(first.archive), before);
    leading = restored;
  });

  it("a copy at another site has what is archived, and is written once it is promoted", async () => {
    const followed = "main-20261225-090000";
    const made = madeAt(new Date("2026-12-25T10:00:00Z"), { follows: { site: "site-b" } }, { endpoint, followed });
    assert.equal(sourceOf(made.cluster), followed);
    const { place, copying } = barmanOptions(made.store, { endpoint, archive: followed });
    await copy(leading, copying);
    await must("barman-cloud-restore", [...place, await newestCopy(place), file("copy")]);
    // As the operator has the first server of a replica cluster: pkg/management/postgres/instance_replica.go of CloudNativePG.
    writeFileSync(join(file("copy"), "standby.signal"), "");
    const standby = await startServer("copy", {
      restore_command: ["barman-cloud-wal-restore", ...place, "%f", "%p"].join(" "),
      archive_mode: "off",
      recovery_target_time: "",
    });
    await ask(leading, "insert into photos values ('later')");
    await ask(leading, "select pg_switch_wal()");
    const photos = "select string_agg(name, ',' order by name) from photos";
    await until("it has arrived", async () => (await ask(standby, photos)) === "before,later", { timeoutMs: 60_000 });
    const insert = "insert into photos values ('here')";
    assert.match((await run(join(bin, "psql"), psql(standby.port, insert))).out, /read-only transaction/);
    await scrape("source", leading);
    await scrape("copy", standby);
    await leading.running.stop("SIGKILL");
    assert.equal(await ask(standby, "select pg_promote()"), "t");
    await ask(standby, insert);
    assert.equal(await ask(standby, photos), "before,here,later");
    await scrape("promoted", standby);
  });

  it(`raises the split-brain alert while the copy and its source are both written, and not while one is${withoutCharts === undefined ? "" : ` (skipped: ${withoutCharts})`}`, function () {
    if (withoutCharts !== undefined) this.skip();
    const [, siteB] = fleetOrRefuse(exampleFolder("multi-site-ha")).model.sites;
    const { namespace, args } = siteB!.services.find(({ instance }) => instance === "cloudnative-pg")!;
    const metric = "cnpg_pg_replication_in_recovery";
    const [source, copy, promoted] = (["source", "copy", "promoted"] as const).map((name) =>
      scraped.get(name)?.get(metric),
    );
    // Site A is away from minute 10 to 30, and the copy is promoted in minute 20. Site B's own `main` is always written.
    const series = {
      [`${metric}{namespace="elsewhere",pod="of-site-a-1"}`]: `${source}x9 stale _x19 ${source}x10`,
      [`${metric}{namespace="${namespace}",pod="copy-of-site-a-1"}`]: `${copy}x19 ${promoted}x20`,
      [`${metric}{namespace="${namespace}",pod="main-1"}`]: `${source}x40`,
    };
    // One evaluator stands for both sites: this is what site B fetches of site A's summary.
    const record = "site:postgres_written:count";
    const fetched = { record, expr: `${record}{cluster="of-site-a"}`, labels: { site: "site-a", cluster: "main" } };
    const alert = "DatabaseWrittenTwice";
    alertsFire(
      {
        rules: alertsOf({ instance: namespace, namespace, args: args as CnpgArgs }),
        recorded: [...summaryRules, fetched],
      },
      series,
      [
        { alert, at: "9m", labels: [] },
        { alert, at: "29m", labels: [] },
        { alert, at: "33m", labels: [{}] },
      ],
    );
  });
});
