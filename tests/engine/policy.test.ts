/** The policy pack in the real engine: what it refuses, when, and that it says the same as the in-process evaluation. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { execa } from "execa";
import { evaluate, fromEngine, type Evaluation } from "@isthmus/policy";
import { disposing, Fleet, must, needsPulumi, type Run, type Stack } from "../kits/engine/harness.ts";

const pack = join(import.meta.dirname, "../../policy");
const program = join(import.meta.dirname, "fixtures/policy");
/** The program of this test breaks each of these once; examples hold every rule (policy/rules.test.ts). */
const names = [
  "etcd-on-distinct-hosts",
  "image-has-version",
  "no-secret-in-chart-values",
  "public-route-rate-limited",
  "stored-data-backed-up",
];

describe("policy pack", function () {
  this.timeout(180_000);
  before(needsPulumi);

  let fleet: Fleet;
  let stack: Stack;
  before(async () => {
    fleet = Fleet.create({ program });
    stack = fleet.stack("site-a");
    await stack.init();
  });
  after(disposing(() => fleet));

  const breaking = async (...broken: readonly string[]) => stack.configure({ "policy:break": broken.join(",") });

  it("passes a compliant stack before anything exists, and depends on nothing that is unknown then", async () => {
    await breaking("nothing");
    const run = must(await stack.preview({ policyPack: pack }));
    assert.deepEqual(run.policies, []);
  });

  it("stops `up` in its preview phase with every violation, where it is written and how it is fixed", async () => {
    await breaking(...names);
    const run = await stack.up({ policyPack: pack, preview: true });
    assert.notEqual(run.exitCode, 0);
    assert.deepEqual(
      run.policies.map(({ policy, level }) => `${policy} ${level}`).sort(),
      names.map((name) => `${name} mandatory`).sort(),
    );
    assert.deepEqual(run.done, []);
    assert.deepEqual(fleet.calls({ method: "create", preview: false }), []);
    assert.match(
      said(run, "etcd-on-distinct-hosts"),
      /pve-1; without it, 1 of 3 voters is left.*Set `nodes\.server-2\.vm\.host` to .*pve-2.*#\/nodes\/server-2/s,
    );
    assert.match(said(run, "image-has-version"), /It comes from Pulumi\.site-a\.yaml#\/services\/shop\s*$/);
    assert.match(
      said(run, "public-route-rate-limited"),
      /limits nothing: its average is 0.*#\/services\/shop\/host\s*$/s,
    );
    assert.ok(run.policies.every(({ message }) => !message.includes("canary-9f2c")));
  });

  it("says the same as `isthmus policy` says of a preview's events and of its JSON", async () => {
    await breaking(...names);
    const byPack = (await stack.preview({ policyPack: pack })).policies.map(
      ({ policy, urn }) => `${policy} ${urn ?? ""}`,
    );
    const written = {
      "events.json": must(await stack.preview()).eventLog,
      "preview.json": must(await stack.preview({ args: ["--json", "--show-sames"] })).stdout,
    };
    for (const [name, text] of Object.entries(written)) {
      writeFileSync(join(fleet.program, name), text);
      const words = ["policy", "--from", join(fleet.program, name), "--format", "json"];
      const { stdout, exitCode } = await execa("node", [join(pack, "../cli/isthmus.js"), ...words], { reject: false });
      const failures = Object.values(JSON.parse(stdout) as Record<string, Evaluation>).flatMap((one) => one.failures);
      assert.deepEqual(failures.map(({ rule, urn }) => `${rule} ${urn}`).sort(), [...byPack].sort(), name);
      assert.equal(exitCode, 1);
    }
    assert.equal(byPack.length, names.length);
  });

  it("goes by --policy-pack-config, which it checks", async () => {
    await breaking(...names);
    const file = join(fleet.program, "policy.json");
    const withConfig = async (config: unknown): Promise<Run> => {
      writeFileSync(file, JSON.stringify(config));
      return stack.preview({ policyPack: pack, args: ["--policy-pack-config", file] });
    };
    const advisory = must(await withConfig({ all: "advisory" }));
    assert.deepEqual([...new Set(advisory.policies.map(({ level }) => level))], ["advisory"]);
    const allowed = await withConfig({
      all: "disabled",
      "image-from-allowed-registry": { enforcementLevel: "mandatory", registries: ["docker.io"] },
      "etcd-on-distinct-hosts": "mandatory",
    });
    assert.deepEqual(
      allowed.policies.map(({ policy }) => policy),
      ["etcd-on-distinct-hosts"],
    );
    const blind = await withConfig({
      "whole-pack": "disabled",
      all: "disabled",
      "public-route-rate-limited": "mandatory",
    });
    assert.match(said(blind, "public-route-rate-limited"), /enable the policy whole-pack/);
    assert.notEqual(blind.exitCode, 0);
    const wrong = await withConfig({ "image-from-allowed-registry": { registries: 7 } });
    assert.notEqual(wrong.exitCode, 0);
    assert.match(`${wrong.stdout}${wrong.stderr}`, /registries/);
  });

  it("says of a state file what evaluate() says of it", async () => {
    await breaking("nothing");
    must(await stack.up({ policyPack: pack }));
    const file = join(fleet.program, "state.json");
    must(await fleet.pulumi(["stack", "export", "--stack", "site-a", "--file", file]));
    const analyze = () => fleet.pulumi(["policy", "analyze", "--file", file, "--policy-pack", pack, "--json"]);
    const clean = must(await analyze());
    assert.deepEqual(violations(clean), []);

    const state = readFileSync(file, "utf8");
    writeFileSync(file, state.replaceAll("nginx:1.31.9", "nginx:latest").replaceAll('"average": 100', '"average": 0'));
    const spoiled = await analyze();
    assert.notEqual(spoiled.exitCode, 0);
    const own = evaluate(fromEngine(JSON.parse(readFileSync(file, "utf8")))).failures;
    assert.deepEqual(violations(spoiled), own.map(({ rule, urn }) => `${rule} ${urn}`).sort());
    assert.equal(own.length, 2);
  });
});

function said(run: Run, policy: string): string {
  return run.policies.find((message) => message.policy === policy)?.message ?? "";
}

function violations(run: Run): readonly string[] {
  const events = run.stdout
    .split("\n")
    .filter((line) => line.startsWith("{"))
    .map((line) => JSON.parse(line) as AnalyzeEvent);
  return events
    .flatMap(({ policyEvent }) => (policyEvent ? [`${policyEvent.policyName} ${policyEvent.resourceUrn}`] : []))
    .sort();
}

interface AnalyzeEvent {
  readonly policyEvent?: { readonly policyName: string; readonly resourceUrn: string };
}
