import assert from "node:assert/strict";
import { existsSync, readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { listAt, mapAt, textAt } from "../../cli/lib/charts/kubernetes.ts";
import { inOrder } from "../kits/in-order.ts";
import { run, until } from "../kits/lab/command.ts";
import { vault as vaultService } from "../../components/services/secrets/vault/definition.ts";
import { dashboard } from "../../components/services/secrets/vault/metrics.ts";
import { contextOf } from "../kits/proofs/site-facts.ts";
import { afterwards } from "./afterwards.ts";
import { fillUp, type Answer } from "./vault-api.ts";
import { shownSerial } from "./certificates.ts";
import { siteOf } from "./default-stacks.ts";
import { installMissing } from "./installed.ts";
import { PodLab } from "../kits/pods/lab.ts";
import type { Pod } from "../kits/pods/pod.ts";
import { packagesMissing, podProgramsMissing, requireAll } from "./programs.ts";
import { renderedObject } from "./rendered.ts";
import { firing, samplesOf, scrape } from "./vault-metrics.ts";
import { VaultPods } from "./vault-pods.ts";

const site = siteOf("site-a");

/** The program that a person runs who sets it up by hand: what stands behind `-- vault`, and what is remarked left out. */
function step(pattern: RegExp): readonly string[] {
  const args = {
    reach: { network: "overlay", port: 30020 },
    hostName: "vault.site-a.homelab.internal",
    unseal: "person",
  };
  const lines = vaultService.afterwards?.(contextOf(vaultService, { args })) ?? [];
  const line = lines.find((one) => pattern.test(one));
  const command = /-- vault (.+?)(?: {3}#.*)?$/.exec(line ?? "")?.[1];
  assert.ok(command !== undefined, `${pattern.source} among\n${lines.join("\n")}`);
  return command.split(" ");
}

describe("Vault's cluster, by the real OpenBao, as Vault's chart starts it", function () {
  inOrder(this);
  this.timeout(180_000);
  const later = afterwards(this);
  let server: VaultPods;
  let pods: readonly Pod[] = [];

  before(async function () {
    requireAll(this, [
      ...podProgramsMissing(),
      ...installMissing("vault"),
      ...packagesMissing({ promtool: "prometheus" }),
    ]);
    const lab = await PodLab.create();
    later(() => lab.remove());
    server = await VaultPods.create(lab, { count: 3 });
    later(() => {
      server.api.close();
    });
    pods = server.pods;
    // A volume that can be filled up.
    for (const pod of pods)
      await run("mount", ["-t", "tmpfs", "-o", "size=2m,uid=100,gid=1000,mode=770", "audit", pod.volume("audit")]);
  });

  /** A command of a person in a pod; with the root token once there is one. */
  async function vault(pod: Pod | undefined, ...args: readonly string[]): Promise<string> {
    const { code, out } = await attempt(pod, ...args);
    assert.equal(code, 0, `vault ${args.join(" ")}: ${out}\n${server.said}`);
    return out;
  }

  function attempt(pod: Pod | undefined, ...args: readonly string[]): Promise<{ code: number; out: string }> {
    assert.ok(pod !== undefined);
    return server.attempt(pod, ...args);
  }

  const opens = (pod: Pod): Promise<void> =>
    until(`${pod.spec.name} is open`, async () => (await attempt(pod, "status")).code === 0, { timeoutMs: 60_000 });

  const peers = async (pod: Pod | undefined): Promise<string> => await vault(pod, "operator", "raft", "list-peers");
  /** Whom a Service that wants who leads finds: pods that run. Vault's own label is `vault-active`, of which OpenBao makes its own. */
  const active = (): readonly string[] =>
    [...server.api.labels]
      .filter(([name, labels]) => labels["openbao-active"] === "true" && podOf(name)?.running === true)
      .map(([name]) => name);
  const podOf = (name: string | undefined): Pod | undefined => pods.find(({ spec }) => spec.name === name);

  it("starts sealed, and opens by itself once the cluster has the key", async () => {
    await Promise.all(pods.map((pod) => pod.start()));
    await server.init(["operator", "init", "-key-shares=1", "-key-threshold=1"]);
    assert.equal((await attempt(pods[0], "status")).code, 2);
    server.give("vault-unseal", { keys: server.keys.join("\n") });
    for (const pod of pods) await opens(pod);
  });

  it("is a raft of three voters, each by its own name, and says who leads by that pod's label", async () => {
    await until("all three vote", async () => ((await peers(pods[0])).match(/\strue$/gm) ?? []).length === 3, {
      everyMs: 500,
    });
    const list = await peers(pods[0]);
    for (const { spec } of pods) {
      assert.match(
        list,
        new RegExp(`^${spec.name}\\s+${spec.name}\\.vault-internal\\.vault\\.svc\\.cluster\\.local:8201\\s`, "m"),
      );
    }
    await until("one pod has the label", () => active().length === 1);
    const leader = active()[0] ?? "";
    assert.match(list, new RegExp(`^${leader}\\s+\\S+\\s+leader\\s`, "m"));
  });

  it("keeps a secret, asked for by the name that people use, and nothing without TLS", async () => {
    await vault(pods[0], "secrets", "enable", "-path=kv", "kv");
    assert.equal((await ask("PUT", "kv/one", { body: { value: "kept" } })).status, 204);
    for (const pod of pods) {
      // Followers answer by themselves, a moment later.
      await until(`${pod.spec.name} has it`, async () => (await ask("GET", "kv/one", { pod })).status === 200);
      assert.deepEqual((await ask("GET", "kv/one", { pod })).data, { value: "kept" });
    }
    const plain = await fetch(`http://${pods[0]?.address}:8200/v1/kv/one`);
    assert.deepEqual([plain.status, await plain.text()], [400, "Client sent an HTTP request to an HTTPS server.\n"]);
  });

  it("writes both audit logs that preview's steps enable", async () => {
    await vault(pods[0], ...step(/audit enable -path=file/));
    await vault(pods[0], ...step(/audit enable -path=stdout/));
    await ask("GET", "kv/one");
    const leader = podOf(active()[0]);
    await until(
      "both say so",
      () => /"path":"kv\/one"/.test(leader?.said ?? "") && /"path":"kv\/one"/.test(auditLog(leader)),
    );
  });

  const measured = (some = pods) => samplesOf(some, server.authority.certificate);

  it("serves all that its dashboard asks for without a token, at the port for metrics alone", async () => {
    for (const pod of pods) {
      const { certificate } = server.authority;
      assert.equal((await scrape(pod, certificate)).status, 200);
      assert.notEqual((await scrape(pod, certificate, 8200)).status, 200);
    }
    const asked = JSON.stringify(dashboard).match(/vault_\w+/g) ?? [];
    await until(
      "all are reported",
      async () => {
        const names = [...(await measured()).keys()];
        return asked.every((one) => names.some((name) => name.startsWith(`${one}{`)));
      },
      { timeoutMs: 60_000, everyMs: 500 },
    );
  });

  it("begins a new log before the volume is full, and goes on writing there", async () => {
    const leader = podOf(active()[0]);
    const log = join(leader?.volume("audit") ?? "", "audit.log");
    for (let tries = 0; !existsSync(`${log}.1`) && tries < 400; tries += 1) await ask("GET", "kv/one");
    await until("the log was put aside", () => existsSync(`${log}.1`) && existsSync(log), { timeoutMs: 10_000 });
    assert.ok(statSync(`${log}.1`).size > 102_400);
    await ask("GET", "kv/one");
    assert.match(auditLog(leader), /"path":"kv\/one"/);
  });

  it("answers on while the volume of the log cannot be written, because of the second device", async () => {
    const leader = podOf(active()[0]);
    await fillUp(leader?.volume("audit") ?? "");
    assert.equal((await ask("GET", "kv/one")).status, 200);
    // And that is why: with one device it answers nothing.
    const before = await measured();
    await attempt(leader, "audit", "disable", "stdout");
    assert.equal((await ask("GET", "kv/one")).status, 500);
    assert.equal((await ask("GET", "kv/one", { pod: leader })).status, 500);
    const own = (samples: typeof before) =>
      new Map([...samples].filter(([name]) => name.includes(`"${leader?.spec.name}"`)));
    const failing = { namespace: "vault", pod: leader?.spec.name ?? "" };
    firing(
      [own(before), own(await measured())],
      [
        { alert: "VaultAuditFailing", at: "5m", labels: [] },
        { alert: "VaultAuditFailing", at: "8m", labels: [failing] },
        { alert: "VaultWithoutLeader", at: "20m", labels: [] },
      ],
    );
    rmSync(join(leader?.volume("audit") ?? "", "filler"));
    await until("it answers again", async () => (await ask("GET", "kv/one")).status === 200);
    await vault(leader, ...step(/audit enable -path=stdout/));
  });

  it("shows a renewed certificate without a restart, and so without being sealed", async () => {
    const serials = (): Promise<readonly string[]> => Promise.all(pods.map((pod) => shownSerial(pod.address, 8200)));
    const before = await serials();
    server.renew();
    await until("all show the new one", async () => (await serials()).every((serial, at) => serial !== before[at]));
    assert.equal((await ask("GET", "kv/one")).status, 200);
  });

  it("saves a snapshot by the step that preview prints", async () => {
    await vault(podOf(active()[0]), ...step(/raft snapshot save/));
    assert.ok(existsSync(join(podOf(active()[0])?.volume("data") ?? "", "before-change.snap")));
  });

  it("goes on without its leader, and the label goes to who leads now", async () => {
    const former = podOf(active()[0]);
    await former?.kill();
    const rest = pods.filter((pod) => pod !== former);
    await until("another one leads", () => active().some((name) => name !== former?.spec.name), { timeoutMs: 60_000 });
    await until("it answers", async () => (await ask("GET", "kv/one", { pod: rest[0] })).status === 200, {
      timeoutMs: 60_000,
    });
    await until(
      "it takes",
      async () => (await ask("PUT", "kv/two", { body: { value: "by two" }, pod: rest[0] })).status === 204,
    );
    await former?.start();
    assert.ok(former !== undefined);
    await opens(former);
    await until(
      "it has what was written meanwhile",
      async () => (await ask("GET", "kv/two", { pod: former })).status === 200,
    );
  });

  // Up to three elections, of 15 s each.
  const whenFull = process.env["ISTHMUS_FULL"] === "1" ? it : (): void => undefined;
  whenFull(
    "takes other settings one server at a time, as its StatefulSet rolls, and keeps all that it acknowledged meanwhile",
    async () => {
      const set = mapAt(renderedObject(site, "vault", { kind: "StatefulSet", name: "vault" }), "spec");
      assert.equal(textAt(set, "updateStrategy", "type"), "RollingUpdate");
      assert.ok("vault.hashicorp.com/config-checksum" in mapAt(set, "template", "metadata", "annotations"));
      const [container] = listAt(set, "template", "spec", "containers");
      const probe = mapAt(container, "readinessProbe", "exec")["command"] as string[];
      server.configure((text) => `${text}\ndefault_lease_ttl = "100h"\n`);
      const patiently = { timeoutMs: 60_000, everyMs: 250 };
      for (const pod of pods.toReversed()) {
        await pod.kill();
        const other = pods.find((one) => one !== pod);
        const write = () => ask("PUT", `kv/without-${pod.spec.name}`, { body: { value: "kept" }, pod: other });
        await until("the other two take a write", async () => (await write()).status === 204, patiently);
        await pod.start();
        await until(`${pod.spec.name} is ready`, async () => (await pod.exec(probe)).code === 0, patiently);
      }
      for (const { spec } of pods)
        await until(
          `what was written without ${spec.name} is there`,
          async () => (await ask("GET", `kv/without-${spec.name}`, { pod: pods[0] })).status === 200,
          patiently,
        );
      const { data } = await ask("GET", "sys/config/state/sanitized", { pod: pods[0] });
      assert.equal(mapAt({ data }, "data")["default_lease_ttl"], 100 * 3600);
    },
  );

  it("leaves a server sealed that a person seals on purpose, until it starts anew", async () => {
    const [, other] = pods;
    assert.ok(other !== undefined);
    await vault(other, "operator", "seal");
    await new Promise((resolve) => setTimeout(resolve, 5_000));
    assert.equal((await attempt(other, "status")).code, 2);
    await other.kill();
    await other.start();
    await opens(other);
  });

  // Reads too, of Vault; OpenBao's followers answer reads by themselves, whoever is away.
  it("takes nothing with a minority, as its footprint states", async () => {
    const workload = site.services.find(({ instance }) => instance === "vault")?.footprint.workloads[0];
    assert.deepEqual([workload?.reads.kind, workload?.writes.kind], ["majority", "majority"]);
    await pods[0]?.kill();
    await pods[1]?.kill();
    for (const value of ["by one alone", "again"]) {
      assert.notEqual((await ask("PUT", "kv/three", { body: { value }, pod: pods[2] })).status, 204);
    }
  });

  it("raises the alarm then, by what the last server reports", async () => {
    const last = pods.slice(2);
    const follows = async () => {
      const states = [...(await measured(last))].filter(([name]) => name.startsWith("vault_core_active{"));
      return states.length > 0 && states.every(([, value]) => value === 0);
    };
    await until("it says that it does not lead", follows, { timeoutMs: 90_000, everyMs: 500 });
    const samples = await measured(last);
    firing([samples, samples], [{ alert: "VaultWithoutLeader", at: "4m", labels: [{ namespace: "vault" }] }]);
  });

  const auditLog = (pod: Pod | undefined): string =>
    readFileSync(join(pod?.volume("audit") ?? "", "audit.log"), "utf8");

  /** A request with the root token, by the name that people use. */
  const ask = (
    method: "GET" | "PUT",
    path: string,
    { pod, body }: { pod?: Pod | undefined; body?: unknown } = {},
  ): Promise<Answer> => {
    const asked = pod ?? podOf(active()[0]);
    assert.ok(asked !== undefined, "nobody leads");
    return server.request(asked, { method, path, body });
  };
});
