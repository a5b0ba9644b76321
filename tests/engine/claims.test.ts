/** What a person's own application claims is made, and the application finds it: the real engine, in a simulated cluster. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { getAt } from "@isthmus/core";

import { changed, disposing, must, needsPulumi } from "../kits/engine/harness.ts";
import { Homelab } from "../kits/engine/homelab.ts";
import { inOrder } from "../kits/in-order.ts";

describe("claims of a person's own application", function () {
  this.timeout(300_000);
  inOrder(this);
  let home: Homelab;
  before(needsPulumi);
  before(async () => {
    home = new Homelab("config/fixtures/valid/own-applications", "home");
    await home.init(secrets);
  });
  after(disposing(() => home.fleet));

  const entriesOf = (namespace: string, name: string) => home.entriesOf(namespace, name);

  it("are granted in one run: the password that the application reads is the one that its database's owner has", async () => {
    must(await home.up());
    const database = entriesOf("paperless", "paperless-database");
    const owner = entriesOf("cloudnative-pg", "cloudnative-pg-db-paperless");
    assert.equal(database["password"]?.length, 32);
    assert.deepEqual([database["username"], database["password"]], [owner["username"], owner["password"]]);
    assert.equal(
      database["uri"],
      `postgresql://paperless:${owner["password"] ?? ""}@main-rw.cloudnative-pg.svc.cluster.local:5432/paperless`,
    );
  });

  it("are granted by MariaDB and Valkey: each server reads the password that the application has", () => {
    const visits = entriesOf("whoami", "whoami-visits");
    assert.deepEqual([visits["username"], visits["password"]?.length], ["visits", 32]);
    assert.deepEqual(entriesOf("mariadb", "mariadb-owners"), { visits: visits["password"] });
    const sessions = entriesOf("whoami", "whoami-sessions");
    const { password = "", uri } = sessions;
    assert.equal(uri, `rediss://whoami-sessions:${password}@valkey.valkey.svc.cluster.local:6379/1`);
    const users = entriesOf("valkey", "valkey-users")["users.acl"]?.split("\n") ?? [];
    assert.ok(users.includes(`user whoami-sessions on >${password} resetdbs db=1 ~* &* +@all -@admin`));
    for (const { "ca.crt": ca } of [visits, sessions]) assert.match(ca ?? "", /^-----BEGIN CERTIFICATE-----/);
  });

  it("are granted by MinIO: its job makes the bucket, and an account with the key that the application has", () => {
    const {
      bucket,
      AWS_ACCESS_KEY_ID: account,
      AWS_SECRET_ACCESS_KEY: key,
    } = entriesOf("paperless", "paperless-files");
    const values = home.valuesOf("minio");
    const named = (list: string, field: string, name: unknown) =>
      (getAt(values, list) as readonly Record<string, string>[]).find((one) => one[field] === name);
    assert.equal(named("buckets", "name", bucket)?.["versioning"], true);
    const { existingSecret = "", existingSecretKey = "" } = named("users", "accessKey", account) ?? {};
    assert.match(key ?? "", /^\w{20,}$/);
    assert.equal(entriesOf("minio", existingSecret)[existingSecretKey], key);
  });

  it("are granted by what stands outside, with the stack's own secrets", () => {
    assert.equal(entriesOf("paperless", "paperless-photos")["password"], "canary-photosPassword");
    assert.equal(entriesOf("paperless", "paperless-login")["client-secret"], "canary-paperlessClient");
    const pull = JSON.parse(entriesOf("paperless", "paperless-pull")[".dockerconfigjson"] ?? "{}") as unknown;
    assert.deepEqual(pull, {
      auths: { "registry.home.arpa": { username: "puller", password: "canary-pullPassword" } },
    });
  });

  it("change nothing when nothing changed", async () => {
    assert.deepEqual(changed(must(await home.up()).done), []);
  });

  const whenFull = process.env["ISTHMUS_FULL"] === "1" ? it : (): void => undefined;
  whenFull("restart the pods that read a password when it is replaced", async () => {
    const paperless = { kind: "Deployment", name: "paperless", namespace: "paperless" };
    const now = () => [
      entriesOf("paperless", "paperless-database")["password"],
      getAt(home.objectOf(paperless), "spec.template"),
    ];
    const [password, pods] = now();
    const replaced = "**:RandomPassword::*cloudnative-pg-db-paperless";
    must(await home.up("--replace", replaced));
    const [nextPassword, nextPods] = now();
    assert.notEqual(nextPassword, password);
    assert.equal(entriesOf("cloudnative-pg", "cloudnative-pg-db-paperless")["password"], nextPassword);
    assert.notDeepEqual(nextPods, pods);
  });

  it("keep the volume that is there when another kind is asked for: nobody replaces it with an empty one", async () => {
    const file = join(home.folder, "Pulumi.home.yaml");
    const text = readFileSync(file, "utf8");
    assert.equal(text.match(/copies: 2/g)?.length, 1);
    writeFileSync(file, text.replace("copies: 2", "copies: 1"));
    const { exitCode, stdout, stderr } = await home.pulumi("preview", "--stack", "home");
    assert.notEqual(exitCode, 0);
    assert.match(
      stdout + stderr,
      /unable to replace resource "\S+:PersistentVolumeClaim::\S+"\s+as it is currently marked for protection/,
    );
  });
});

const secrets = [
  "cachePassword",
  "mailPassword",
  "paperlessClient",
  "paperlessKey",
  "photosPassword",
  "privateUsers",
  "pullPassword",
  "sshKey",
];
