/**
 * From `isthmus init` to a cluster: the real program and engine, fresh machines, a jump host, and a key with a passphrase.
 * With ISTHMUS_COMMAND_PROVIDER, the real `command` provider has to give the same results as the simulated one (../README.md).
 */
import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import process from "node:process";

import { execa } from "execa";
import { parseDocument } from "yaml";
import { runAsTold } from "../../../components/remote/run.ts";
import { ConnectionLostError, runOverSsh } from "../../../components/remote/ssh.ts";
import { Fleet, must } from "../../kits/engine/harness.ts";
import { backendUrl } from "../../kits/engine/workspace.ts";
import { repository } from "../../kits/fleets/two-sites.ts";
import { k3sVersions } from "../../kits/k3s/k3s.ts";
import { until } from "../../kits/lab/hosts.ts";
import { requireScenarios } from "../../kits/site/requirements.ts";
import { TestSite } from "../../kits/site/test-site.ts";
import { install, printed } from "../../kits/systems/systems.ts";

const passphrase = "canary-passphrase";
const nodes = ["server-1", "agent-1"];

describe("a new fleet of fresh machines behind a jump host", function () {
  this.timeout(600_000);
  let site: TestSite, fleet: Fleet;
  const stopAgent = new AbortController();
  const file = (name: string): string => join(site.fleet.program, "..", name);
  const pulumi = (...words: string[]) => fleet.pulumi(["-C", file("homelab"), ...words]);
  const up = () => pulumi("up", "--yes", "--skip-preview", "--stack", "home");
  const isthmus = (...words: string[]) =>
    execa(process.execPath, [join(repository, "cli/isthmus.js"), ...words], { env: fleet.env, stdin: "ignore" });
  const declare = (key: string, value: unknown): void => {
    const document = parseDocument(readFileSync(file("homelab/Pulumi.home.yaml"), "utf8"));
    document.setIn(["config", "isthmus:site", key], value);
    writeFileSync(file("homelab/Pulumi.home.yaml"), String(document));
  };
  const jumpHost = () => ({ address: site.host("jump").address, hostKey: site.host("jump").connection.hostKey });

  before(async function () {
    requireScenarios(this);
    // A version whose real checksums Isthmus does not know, so that a stack file may state those of the stand-in.
    site = await TestSite.create({ nodes, spare: ["jump"], k3s: await k3sVersions(["v1.34.99+k3s1"]) });
    const env = { ISTHMUS_SESSIONS: file("sessions"), SSH_AUTH_SOCK: file("agent") };
    const executor = join(repository, "tests/kits/site/ssh-executor.ts");
    const commandProvider = process.env["ISTHMUS_COMMAND_PROVIDER"];
    fleet = Fleet.create({ program: repository, executor, commandProvider, env });
    await Promise.all([install(site.host("server-1"), "raspberry-pi-os"), install(site.host("agent-1"), "arch")]);
    void execa("ssh-agent", ["-D", "-a", file("agent")], { cancelSignal: stopAgent.signal, reject: false });
    await until("the agent listens", () => existsSync(file("agent")));
    const makeKey = `ssh-keygen -t ed25519 -N '' -f key && ssh-add key && ssh-keygen -p -a 1 -N ${passphrase} -f key`;
    await execa("sh", ["-c", makeKey], { cwd: file("."), env });
    // The nodes accept this key from the jump host only.
    for (const host of site.lab.hosts) {
      const only = host.name === "jump" ? 'restrict,port-forwarding,command="false"' : `from="${jumpHost().address}"`;
      await host.ok("cat >>/root/.ssh/authorized_keys", { stdin: `${only} ${readFileSync(file("key.pub"), "utf8")}` });
    }
  });
  after(async () => {
    stopAgent.abort();
    (fleet as Fleet | undefined)?.dispose();
    await (site as TestSite | undefined)?.destroy();
  });

  it("is written by init, with the sizes that the machines report", async () => {
    writeFileSync(file("direct"), site.file.privateKey);
    await isthmus(
      ...["init", file("homelab"), "--site=home", "--measure", `--identity=${file("direct")}`, "--stands-at=a disk"],
      ...[`--api=${site.lab.network.address(1)}`, `--backend=${backendUrl(fleet.backend)}`],
      ...nodes.map((name) => `--node=${name}=${site.host(name).address}`),
    );
    const cores = await printed(site.host("agent-1"), "grep -c ^processor /proc/cpuinfo");
    assert.match(
      readFileSync(file("homelab/Pulumi.home.yaml"), "utf8"),
      new RegExp(`cores: ${cores}\\s+memory: \\d+Gi\\s+disk: \\d+Gi`),
    );
  });

  it("stops at a copied machine id, before k3s is installed anywhere", async () => {
    declare("kubernetes", { ...site.file.settings, snapshots: { retention: 1 } });
    declare("ssh", { passphrase: "sshPassphrase", jumpHost: jumpHost() });
    must(await pulumi("stack", "init", "home", "--secrets-provider", "passphrase"));
    const secrets = [`sshKey=${readFileSync(file("key"), "utf8")}`, `sshPassphrase=${passphrase}`];
    must(await pulumi("config", "set-all", "--path", ...secrets.map((one) => `--secret=isthmus:secrets.${one}`)));
    await site.host("agent-1").put("/etc/machine-id", await site.host("server-1").ok("cat /etc/machine-id"));
    const { stdout, stderr } = await up();
    assert.match(stdout + stderr, /because: agent-1 has the same machine id as server-1/);
    assert.doesNotMatch(readFileSync(file("sessions"), "utf8"), /preflight/);
  });

  it("forms its cluster once that is fixed, and then contacts no host", async () => {
    await site.host("agent-1").put("/etc/machine-id", `${"a".repeat(32)}\n`);
    assert.match(must(await up()).stdout, /agent-1 was prepared:[^]*- turn off swap/);
    assert.equal(
      await printed(site.host("server-1"), "k3s kubectl get nodes -o name | sort | xargs"),
      "node/agent-1 node/server-1",
    );
    writeFileSync(file("sessions"), "");
    must(await up());
    assert.equal(readFileSync(file("sessions"), "utf8"), "");
    assert.ok(!must(await pulumi("stack", "export")).stdout.includes(passphrase));
  });

  it("changes over to the SSH agent without a restart, for commands too", async () => {
    const k3s = () => printed(site.host("server-1"), "systemctl show k3s -p MainPID");
    const running = await k3s();
    declare("ssh", { agent: true, jumpHost: jumpHost() });
    must(await pulumi("config", "rm", "isthmus:secrets"));
    must(await up());
    assert.equal(await k3s(), running);
    assert.match((await isthmus("status", "home", "--config", file("homelab"))).stdout, /agent-1/);
  });

  it("has sizes that were left out filled in by `measure`, through the jump host", async () => {
    const path = file("homelab/Pulumi.home.yaml");
    const whole = readFileSync(path, "utf8");
    writeFileSync(path, whole.replaceAll(/^ +(cores|memory): .*\n/gm, ""));
    assert.match(
      (await isthmus("measure", "home", "--config", file("homelab"))).stdout,
      /^agent-1: cores: \d+, memory: /m,
    );
    assert.deepEqual(parseDocument(readFileSync(path, "utf8")).toJS(), parseDocument(whole).toJS());
  });

  it("notices at once that a host behind the jump host has gone", async function () {
    this.timeout(30_000);
    const host = { name: "agent-1", ...site.host("agent-1").connection, proxy: site.host("jump").connection };
    await assert.rejects(runOverSsh(host, { command: "cat; kill -9 $PPID", input: "" }), ConnectionLostError);
  });

  it("says which of the two hosts, or which secret, is wrong", async () => {
    const [node, jump] = [site.host("agent-1").connection, site.host("jump").connection];
    const privateKey = readFileSync(file("key"), "utf8");
    const cases = [
      [{ privateKey, passphrase }, /does not let root in/],
      [{ privateKey, passphrase: "wrong" }, /the passphrase does not open/],
      [{ passphrase }, /remove `ssh.passphrase`/],
      [{ proxy: { ...jump, hostKey: node.hostKey } }, /at the jump host .*: its host key is not/],
      [{ proxy: jump, hostKey: jump.hostKey }, /because: its host key is not/],
      [{ proxy: jump, port: 23 }, /the jump host does not connect to .* port 23/],
    ] as const;
    for (const [wrong, said] of cases) {
      const stdin = `${JSON.stringify([{ name: "agent-1", ...node, ...wrong }])}\n`;
      assert.match(
        (await runAsTold({ stdin, environment: { ISTHMUS_COMMAND: "true", ISTHMUS_DIALS: "1" } })).stderr,
        said,
      );
    }
  });
});
