import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { getAt } from "@isthmus/core";
import { execaSync } from "execa";
import { parse } from "yaml";
import { afterwards } from "./afterwards.ts";
import { project } from "./default-stacks.ts";
import { installedFolder, installMissing } from "./installed.ts";
import { requireAll } from "./programs.ts";

const files = {
  ".env": "TAG=2.5.0\nPW=hunter2\n",
  "wiki.env": "PRICE='5$'\n",
  "base.yaml": "services: { base: { user: '33', mem_limit: 1g, cap_add: [NET_ADMIN] } }",
  "unset.yaml": "services: { a: { image: 'a:1.0.0', environment: ['A=${NOBODY_SETS_THIS}'] } }",
  "compose.yaml": `
name: notes
services:
  wiki:
    extends: { file: base.yaml, service: base }
    image: example/wiki:\${TAG}
    command: serve --title "My wiki"
    env_file: wiki.env
    environment: ["DATABASE_URL=postgres://wiki:\${PW}@db/wiki"]
    ports: ["8080:3000"]
    volumes: ["./it's here:/data", ./wiki.conf:/etc/wiki.conf:ro]
  db:
    image: postgres:17.6.0
    environment: { POSTGRES_PASSWORD: "\${PW}" }
    healthcheck: { test: "check -p\${PW}" }
    ports: ["127.0.0.1:5432:5432"]
  updater: { image: example/updater:1.0.0, volumes: [/var/run/docker.sock:/var/run/docker.sock] }
`,
};

describe("isthmus import compose, with Compose itself", function () {
  this.timeout(120_000);
  const later = afterwards(this);
  let folder: string;

  before(function () {
    requireAll(this, installMissing("docker-compose"));
    folder = mkdtempSync(join(tmpdir(), "isthmus-compose-"));
    later(() => {
      rmSync(folder, { recursive: true });
    });
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  });

  function imported(file: string, to: string) {
    const config = join(project, "config/fixtures/valid/platform-on-four-pcs");
    const env = { PATH: `${installedFolder("docker-compose")}/bin` };
    const words = ["cli/isthmus.js", "import", "compose", file, "--config", config, "--to", join(folder, to)];
    const { all, exitCode } = execaSync(process.execPath, words, { cwd: project, env, reject: false, all: true });
    return { all, exitCode, read: (name: string) => readFileSync(join(folder, to, name), "utf8") };
  }

  it("proposes a valid stack file that holds no secret and opens no closed port, and says what it leaves", () => {
    const { all, exitCode, read } = imported(join(folder, "compose.yaml"), "notes");
    assert.equal(exitCode, 0, all);
    const services = getAt(parse(read("Pulumi.home.yaml")), "config.isthmus:site.services");
    assert.deepEqual(getAt(services, "wiki"), {
      service: "app",
      namespace: "notes",
      image: "example/wiki:2.5.0",
      user: 33,
      writable: true,
      memory: "512Mi",
      args: ["serve", "--title", "My wiki"],
      ports: { "tcp-3000": { port: 3000, protocol: "TCP" } },
      address: { pool: "private", address: "10.0.20.203" },
      environment: { DATABASE_URL: { secret: "wikiDatabaseUrl" }, PRICE: "5$" },
      volumes: { "wiki-data": { path: "/data", size: "5Gi" } },
      stopped: true,
    });
    assert.equal(getAt(services, "db.address"), undefined);
    assert.doesNotMatch(all + read("Pulumi.home.yaml") + read("runbook.md"), /hunter2/);
    for (const told of [
      /`cap_add`/,
      /wiki.conf` is not/,
      /updater is not moved/,
      /8080 becomes 3000/,
      /`health` is left/,
    ])
      assert.match(all, told);
    const copy = /^\.\/move-volume\.sh (.*)$/m.exec(read("runbook.md"))?.[1] ?? "";
    assert.equal(execaSync("sh", ["-c", `printf '%s|' ${copy}`]).stdout, `${folder}/it's here|notes|wiki|wiki-data|`);
    assert.match(imported(join(folder, "compose.yaml"), "notes").all, /is not empty/);
  });

  it("moves known apps from Beszel to Home Assistant, and names what a person still has to decide", () => {
    const { all, exitCode, read } = imported("examples/three-pi/compose.yaml", "pi");
    const order = ["beszel", "filebrowser", "nginx-proxy-manager", "pihole", "immich", "home-assistant"];
    assert.deepEqual(read("runbook.md").match(/(?<=^## \d\. ).*/gm), order);
    assert.match(
      read("runbook.md"),
      /stop immich-server immich-machine-learning redis\n.*\n\.\/move-database.sh pi database/,
    );
    assert.deepEqual([exitCode, all.match(/(?<=\[)[-a-z]+(?=\]$)/gm)], [1, ["backup-missing", "label-nobody-has"]]);
  });

  it("refuses a file with a variable that has no value", () => {
    assert.match(imported(join(folder, "unset.yaml"), "unset").all, /cannot resolve.*NOBODY_SETS_THIS/s);
  });
});
