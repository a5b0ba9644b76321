import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { harbor } from "@isthmus/registry";
import { withCommon } from "../../components/k3s/scripts/scripts.ts";
import { resolve, type Values } from "../../program/resolve.ts";
import type { Pod } from "../kits/pods/pod.ts";
import { contextOf } from "../kits/proofs/site-facts.ts";
import { HarborStandIn } from "./harbor-stand-in.ts";
import { K3sServer, type Strike, type Told } from "./k3s-server.ts";

const args = {
  hostName: "registry.site-a.home.arpa",
  caches: ["docker.io"],
  projects: { apps: { quota: "1Gi", keep: { newest: 10 } } },
  robots: { ci: { projects: ["apps"], push: true } },
};

const password = "Admin1";
const passwords = { isthmus: "Hb1-of-isthmus", ci: "Hb1-of-ci", isthmus_replica: "Hb1-of-replica" };

describe("Harbor as the program sets it up, by a stand-in with the rules of its API", function () {
  this.timeout(60_000);
  const folder = mkdtempSync(join(tmpdir(), "harbor-"));
  let stood: HarborStandIn;
  let server: K3sServer;

  const reach = (known: string): void => {
    const environment = ["PATH=/usr/bin:/bin", `HARBOR_ADMIN_PASSWORD=${known}`, `CORE_LOCAL_URL=${stood.address}`];
    const entrance = () => ["env", ...environment];
    server.reaches({ spec: { name: "deployment/harbor-core" }, entrance } as unknown as Pod);
  };

  beforeEach(async () => {
    stood = await HarborStandIn.start(password);
    const data = Object.fromEntries(
      Object.entries(passwords).map(([name, text]) => [name, Buffer.from(text).toString("base64")]),
    );
    writeFileSync(join(folder, "secret"), JSON.stringify({ kind: "Secret", data }));
    writeFileSync(
      join(folder, "kubectl"),
      `#!/bin/sh\ncd ${folder}\ncase "$*" in *harbor-source*) cat source ;; *) cat secret ;; esac\n`,
      { mode: 0o755 },
    );
    writeFileSync(join(folder, "source"), "");
    writeFileSync(join(folder, "kubeconfig"), "");
    server = new K3sServer(join(folder, "k3s"), {
      kubeconfig: join(folder, "kubeconfig"),
      kubectl: join(folder, "kubectl"),
    });
    mkdirSync(join(folder, "k3s/pods/deployment"), { recursive: true });
    reach(password);
  });
  afterEach(() => {
    stood.close();
  });
  after(() => {
    rmSync(folder, { recursive: true });
    rmSync("/run/isthmus.harbor.lock", { force: true });
  });

  async function setUp(changes: object = {}, strike?: Strike): Promise<Told> {
    const plan = harbor.setUp!(contextOf(harbor, { args: { ...args, ...changes } }))!;
    return await server.run(withCommon(plan.script), { ...plan.parameters, WAIT_SECONDS: 1 }, strike);
  }

  /** Without the numbers by which Harbor knows them. */
  const state = () => ({
    projects: [...stood.projects].map(([id, { name, registry, metadata }]) => ({
      name,
      public: metadata["public"],
      upstream: registry === undefined ? undefined : stood.registries.get(registry)?.["url"],
      quota: stood.quotas.get(id),
      keeps: (stood.retentions.get(Number(metadata["retention_id"]))?.["rules"] as { params: unknown }[]).map(
        ({ params }) => params,
      ),
    })),
    robots: [...stood.robots.values()].map(({ name, secret, permissions }) => ({ name, secret, permissions })),
    schedule: stood.schedule,
  });
  const access = (...actions: string[]) => actions.map((action) => ({ resource: "repository", action }));
  const whole = {
    projects: [
      { name: "apps", public: "false", upstream: undefined, quota: 2 ** 30, keeps: [{ latestPushedK: 10 }] },
      {
        name: "docker.io",
        public: "true",
        upstream: "https://hub.docker.com",
        quota: -1,
        keeps: [{ nDaysSinceLastPull: 30 }],
      },
    ],
    robots: [
      {
        name: "robot$isthmus",
        secret: passwords.isthmus,
        permissions: [{ kind: "project", namespace: "*", access: access("pull") }],
      },
      {
        name: "robot$ci",
        secret: passwords.ci,
        permissions: [{ kind: "project", namespace: "apps", access: access("pull", "push") }],
      },
    ],
    schedule: { schedule: { type: "Custom", cron: "0 0 3 * * *" }, parameters: { delete_untagged: false, workers: 1 } },
  };

  it("makes what is declared, wherever it is killed, and the same when it runs again", async () => {
    for (const call of ["POST projects", "POST retentions", "POST robots", "POST registries"])
      assert.equal((await setUp({}, { at: "after", call })).code, null, call);
    for (const time of ["first", "again"]) {
      const { code, printed, said } = await setUp();
      assert.deepEqual([code, printed], [0, ""], `${time}: ${said}`);
      assert.deepEqual(state(), whole);
    }
  });

  describe("as a replica", () => {
    const replica = { caches: [], follows: { site: "site-b" } };
    const mayPush = () => JSON.stringify([...stood.robots.values()]).includes('"push"');

    function link(secret: string): void {
      const source = harbor
        .objects(contextOf(harbor, { args: { ...args, ...replica } }))
        .find(({ id }) => id === "source");
      const values: Partial<Values> = {
        peer: (_, output) => (output === "registry.password" ? secret : `${output}\n`),
        text: (value, of) => Buffer.from(of(value)).toString("base64"),
      };
      writeFileSync(
        join(folder, "source"),
        JSON.stringify({ data: resolve(source?.manifest["stringData"], values as Values) }),
      );
    }

    it("lets no robot push and deletes nothing, also before the other site is linked", async () => {
      const { code, said } = await setUp(replica);
      assert.deepEqual([code, mayPush(), stood.retentions.size, stood.replication.policies], [0, false, 0, []], said);
    });

    it("has one policy after it was killed, and takes the source's new password", async () => {
      link("Hb1-old");
      assert.equal((await setUp(replica, { at: "after", call: "POST replication/policies" })).code, null);
      link("Hb1-new");
      const { code, said } = await setUp(replica);
      assert.equal(code, 0, said);
      assert.doesNotMatch(said, /Hb1-/);
      assert.deepEqual(
        [...stood.registries.values()].map((one) => one["access_secret"]),
        ["Hb1-new"],
      );
      assert.deepEqual(
        stood.replication.policies.map(({ filters }) => filters),
        [[{ type: "name", value: "{apps}/**" }]],
      );
    });

    it("is promoted while its source is lost, and stops copying before anybody may push", async () => {
      link("Hb1-old");
      await setUp(replica);
      stood.away.add("isthmus-source");
      stood.replication.running = true;
      const replication = { reach: { network: "overlay", port: 30050 }, hostName: "images.site-a.home.arpa" };
      const promoted = { caches: [], replication, follows: { site: "site-b", promoted: true } };
      assert.equal((await setUp(promoted, { at: "after", call: "PUT replication/policies" })).code, null);
      assert.equal(mayPush(), false);
      const { code, said } = await setUp(promoted);
      const { policies, running } = stood.replication;
      assert.deepEqual([code, mayPush(), policies[0]?.["enabled"], running], [0, true, false, false], said);
    });
  });

  it("takes away robots that are not declared any more, and no project, nor what people made", async () => {
    assert.equal((await setUp()).code, 0);
    stood.robots.set(99, { name: "robot$mine", description: "of a person", permissions: [] });
    const { code, said } = await setUp({ robots: {}, projects: {} });
    assert.equal(code, 0, said);
    assert.match(said, /the robot ci is not declared any more/);
    assert.deepEqual(
      [...stood.robots.values()].map(({ name }) => name),
      ["robot$isthmus", "robot$mine"],
    );
    assert.deepEqual(state().projects, whole.projects);
  });

  it("makes all the rest where a registry does not answer, and says which", async () => {
    stood.away.add("docker.io");
    const { code, said } = await setUp();
    assert.equal(code, 1);
    assert.match(said, /the registry docker\.io: 400 .*unhealthy[^]*there is no cache of docker\.io/);
    assert.deepEqual(state(), { ...whole, projects: whole.projects.slice(0, 1) });
  });

  it("says what to do where the administrator has another password by now", async () => {
    reach("Another1");
    const { code, said } = await setUp();
    assert.equal(code, 1);
    assert.match(said, /he has another password than harbor-keys says/);
    assert.ok(!said.includes("Another1"));
  });
});
