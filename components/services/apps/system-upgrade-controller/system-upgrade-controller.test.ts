import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { getAt } from "@isthmus/core";
import { fleetOrRefuse } from "../../../../plan/stack-files.ts";
import { itFits } from "../../../../tests/kits/proofs/service-proof.ts";
import { contextOf } from "../../../../tests/kits/proofs/site-facts.ts";
import { systemUpgradeController } from "./definition.ts";

const [home, cabin] = fleetOrRefuse(
  join(import.meta.dirname, "../../../../config/fixtures/valid/upgrades-and-chaos"),
).sites;
const objects = home!.services.flatMap((service) => service.objects.map(({ manifest }) => manifest));

interface Step {
  readonly command: readonly [string, ...string[]];
  readonly envs: readonly { readonly name: string; readonly value: string }[];
}

/** Runs the first step of a Plan with programs that only say how they were called; `fails`: a word that makes them fail. */
function prepared(plan: string, { isUpgraded = false, fails = "nothing" } = {}) {
  const { command, envs } = getAt(
    objects.find(({ metadata }) => metadata.name === plan),
    "spec.prepare",
  ) as Step;
  const folder = mkdtempSync(join(tmpdir(), "upgrade-"));
  const program = join(folder, "program");
  writeFileSync(program, `#!/bin/sh\necho "$1 $2"\n[ "$2" != ${fails} ]\n`, { mode: 0o755 });
  const files = { NEW_K3S: program, UPGRADE_SH: program, HOST_K3S: isUpgraded ? program : "/dev/null" };
  const env = {
    ...process.env,
    ...files,
    ...Object.fromEntries(envs.map(({ name, value }) => [name, value])),
    SYSTEM_UPGRADE_NODE_NAME: "a",
  };
  const { stdout, status } = spawnSync(command[0], command.slice(1), { env, encoding: "utf8" });
  rmSync(folder, { recursive: true });
  return { status, calls: stdout.split("\n").filter(Boolean) };
}

describe("system-upgrade-controller", () => {
  itFits(systemUpgradeController, {
    usual: () => contextOf(systemUpgradeController, { args: {} }),
    "with a window": () => contextOf(systemUpgradeController, { args: { window: { from: "02:00", until: "05:00" } } }),
  });

  it("takes upgrades away from our scripts at its site, and only there", () => {
    assert.deepEqual([home?.cluster.upgradedBy, cabin?.cluster.upgradedBy], ["controller", undefined]);
  });

  it("drains a server only when all servers are Ready", () => {
    assert.deepEqual(prepared("k3s-servers"), { status: 0, calls: ["kubectl wait", "kubectl drain"] });
    assert.deepEqual(prepared("k3s-servers", { fails: "wait" }), { status: 1, calls: ["kubectl wait"] });
  });

  it("lets agents wait for the servers", () => {
    assert.deepEqual(prepared("k3s-agents").calls, ["prepare k3s-servers", "kubectl wait", "kubectl drain"]);
  });

  it("does not drain a node that has the version already", () => {
    assert.deepEqual(prepared("k3s-agents", { isUpgraded: true }), { status: 0, calls: [] });
  });
});
