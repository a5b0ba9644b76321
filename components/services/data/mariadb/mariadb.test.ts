import assert from "node:assert/strict";
import { getAt, type Claimed } from "@isthmus/core";
import { renderService } from "../../../../tests/kits/proofs/chart-values.ts";
import { itFits } from "../../../../tests/kits/proofs/service-proof.ts";
import { contextOf, type ContextOptions } from "../../../../tests/kits/proofs/site-facts.ts";
import { mariadb } from "./definition.ts";
import { divided } from "./settings.ts";

const claim = (database: string, instance = "shop"): Claimed<"mysql"> => ({
  capability: "mysql",
  id: `${instance}-database`,
  ask: { database },
  by: { instance, namespace: instance },
  from: `Pulumi.site-a.yaml#/services/${instance}/claims/database/mysql`,
});
const contextWith = (options: ContextOptions = {}) =>
  contextOf(mariadb, { instance: "mysql", claimed: [claim("shop_1")], ...options });
const objectsOf = (options?: ContextOptions) =>
  new Map(renderService(mariadb, contextWith(options)).objects.map(({ plan, manifest }) => [plan.id, manifest]));

describe("mariadb", () => {
  itFits(mariadb, {
    "one database": () => contextWith(),
    "with a restore test": () => contextWith({ args: { backup: { test: {} } } }),
    "nothing claimed, nothing dumped": () =>
      contextOf(mariadb, { args: { backup: { none: "a test" }, memory: "2Gi", cpu: "1" } }),
  });

  it("grants a database with an owner whose password the server's pod is given", () => {
    assert.deepEqual(mariadb.grants?.(contextWith()).mysql?.(claim("shop_1")), {
      host: "mysql.mysql.svc.cluster.local",
      port: 3306,
      database: "shop_1",
      user: "shop_1",
      password: { $generated: "mysql-db-shop_1", part: "password" },
      tls: true,
      ca: { $generated: "site-ca", part: "certificate" },
    });
    const owners = objectsOf().get("owners");
    assert.equal(owners?.metadata.name, "mysql-mariadb-owners");
    assert.deepEqual(owners["stringData"], { shop_1: { $generated: "mysql-db-shop_1", part: "password" } });
    const generated = mariadb.generates?.(contextWith()).map(({ name }) => name);
    assert.deepEqual(generated, ["mysql-db-shop_1", "mysql-mariadb-dumps", "mysql-mariadb-dumps-first-deployed"]);
  });

  it("restarts nothing where something else is claimed, or a password changes", () => {
    assert.deepEqual(
      objectsOf({ claimed: [claim("shop"), claim("wiki", "wiki")] }).get("server"),
      objectsOf().get("server"),
    );
  });

  it("divides the memory that is stated between data and clients", () => {
    assert.deepEqual(divided("512Mi"), { poolMebibytes: 256, clients: 53 });
    assert.deepEqual(divided("4Gi"), { poolMebibytes: 2048, clients: 650 });
    const settings = getAt(objectsOf().get("server"), "spec.template.spec.containers.0.args") as readonly string[];
    assert.deepEqual(settings.slice(0, 2), ["--innodb-buffer-pool-size=256M", "--max-connections=53"]);
    for (const memory of ["0Mi", "99Mi", "255Mi"])
      assert.match(mariadb.schema.safeParse({ memory }).error?.issues[0]?.message ?? "", /at least 256Mi/, memory);
    assert.ok(mariadb.schema.safeParse({ memory: "256Mi" }).success);
  });

  it("dumps each day to the backup store, and says where its data is otherwise", () => {
    const job = objectsOf({ args: { backup: { at: "04:05", keep: "7d" } } }).get("dumps");
    assert.equal(getAt(job, "spec.schedule"), "5 4 * * *");
    const environment = getAt(job, "spec.jobTemplate.spec.template.spec.containers.0.env") as readonly object[];
    assert.deepEqual(environment.slice(0, 2), [
      { name: "FOLDER", value: "site-a/mariadb/mysql" },
      { name: "KEEP_DAYS", value: "7" },
    ]);
    const backupWith = (options: ContextOptions) =>
      mariadb.footprint(contextWith(options)).workloads[0]?.stores?.backup;
    assert.deepEqual(backupWith({}), {
      by: "dumps of each database",
      to: "MinIO at site-b",
      at: "site-b",
      every: "1d",
      keeps: "30d",
    });
    const without = { offers: { backupStore: undefined } };
    assert.deepEqual(backupWith(without), { none: "the site has no backup store", lacking: true });
    assert.deepEqual([...objectsOf(without).keys()], ["certificate", "owners", "restore", "server", "service"]);
    assert.deepEqual(backupWith({ args: { backup: { none: "a copy" } } }), { none: "a copy" });
  });

  it("is deployed before the site with its store is linked, and told until when it may start empty", () => {
    const objects = objectsOf({ args: { backup: { startEmptyUntil: "2026-11-30" } } });
    assert.deepEqual(getAt(objects.get("server"), "spec.template.spec.initContainers.0.envFrom"), [
      { secretRef: { name: "mysql-mariadb-dump-store", optional: true } },
    ]);
    assert.doesNotMatch(JSON.stringify([objects.get("server"), objects.get("first-start")]), /\$peer/);
    assert.equal(getAt(objects.get("first-start"), "stringData.start-empty-until"), "2026-11-30T23:59:59Z");
  });

  it("refuses a database that somebody else has, the server itself among them", () => {
    const problems = (...claimed: readonly Claimed[]) =>
      mariadb.check?.(contextWith({ claimed })).map(({ problem }) => problem);
    assert.deepEqual(problems(claim("shop"), claim("wiki", "wiki")), []);
    assert.deepEqual(problems(claim("shop"), claim("shop", "wiki")), ['"shop" is also a name of shop']);
    assert.deepEqual(problems(claim("mysql")), ['"mysql" is also a name of the server itself']);
  });
});
