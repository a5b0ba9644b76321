import assert from "node:assert/strict";
import { images } from "@isthmus/apps/pins";
import { images as servers } from "@isthmus/data/pins";
import { declaredSite } from "../cluster/deployed.ts";
import { plain } from "../terminal/style.ts";
import { describeBackups, problemsOf } from "./report.ts";
import { storedAt } from "./stored.ts";
import { readTime } from "./time.ts";

const storedIn = (config: string, site: string) => storedAt(declaredSite({ config, site }));

describe("what a site stores", function () {
  const now = new Date("2026-12-02T12:00:00Z");

  it("includes claimed databases and what has no backup, and is judged by its RPO", () => {
    const stored = storedIn("config/fixtures/valid/backed-up-application", "home");
    assert.deepEqual(
      stored.map((one) => [one.what, one.copies, one.offSite, problemsOf(one, now).length]),
      [
        ["etcd", 1, false, 1],
        ["the volume library", 2, true, 0],
        ["the volume thumbnails", 1, false, 0],
        ["the database photos", 2, true, 0],
        ["the database visits", 2, true, 0],
      ],
    );
    const told = (at: string) =>
      describeBackups(
        stored.slice(1, 2).map((one) => ({ ...one, last: { at, bytes: 2 ** 31 } })),
        now,
        plain,
      );
    assert.match(told("2026-12-01T06:00:00Z"), /30 h ago \(RPO 30 h\), 2 GiB[^]*survives the loss of the site$/);
    assert.match(told("2026-12-01T05:59:00Z"), /PROBLEM +the last good backup is older than 30 h/);
    assert.match(told("2027-12-01T06:00:00Z"), /PROBLEM .*in the future/);
  });

  it("is looked up where each tool records its backups, and is lost with a NAS in the same rack", () => {
    const stored = storedIn("examples/ha-pi-proxmox", "home").filter(
      ({ backup }) => "to" in backup && backup.to === "TrueNAS in the rack",
    );
    const witnessOf = (name: string) => stored.find(({ service }) => service === name)?.witness?.kind;
    assert.deepEqual(["vault", "cloudnative-pg"].map(witnessOf), ["job", "postgres"]);
    const { witness, backup } = stored.find(({ what }) => what === "PostgreSQL main") ?? assert.fail();
    assert.deepEqual(witness, { kind: "postgres", cluster: "main", test: "main-restore-test" });
    assert.equal("by" in backup && backup.restoredEvery, "7d");
    assert.deepEqual(
      stored.filter(({ witness, offSite }) => witness === undefined || offSite !== false),
      [],
    );
  });

  it("names each restore test, or how to get one, and the buckets in a store that others run", () => {
    const stored = storedIn("examples/ha-pi-proxmox", "home");
    const about = (what: string) => stored.find((one) => one.what === what) ?? assert.fail(what);
    assert.deepEqual(
      ["etcd", "a server's Raft log and data"].map(about).map(({ namespace, witness }) => ({ namespace, ...witness })),
      [
        { namespace: "etcd-restore-test", kind: "etcd", test: "etcd-restore-test" },
        { namespace: "vault", kind: "job", backup: "snapshots", test: "snapshots-restore-test" },
      ],
    );
    const told = (what: string) => describeBackups([about(what)], now, plain);
    assert.match(told("etcd"), /restore test +every 7d/);
    assert.match(told("a server's audit log"), /restore test +none: Longhorn's backups cannot be tested/);
    assert.match(told("the bucket loki"), /3-2-1 +not met: one copy, lost with home/);
  });

  it("is dumped by the programs of the servers' own versions", () => {
    assert.deepEqual([images.postgresql, images.mariadb], [servers.postgresql, servers.mariadb]);
  });
});

describe("the time to restore to", () => {
  it("is the end of a day, or a time with its zone", () => {
    assert.deepEqual(["1970-01-01", "1970-01-01T02:00+01:00"].map(readTime), [86_399, 3600]);
    for (const typed of ["yesterday", "2026-02-30", "2026-13-01", "2026-11-30T14:00", "2026-11-30T25:00Z"])
      assert.throws(() => readTime(typed), /It has to be a day/, typed);
  });
});
