import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { catalogue } from "../../../plan/catalogue.ts";
import type { FleetPlan } from "../../../plan/plans.ts";
import { fleetOrRefuse } from "../../../plan/stack-files.ts";
import { refuseViolations } from "../../../program/policies.ts";
import { planEverything } from "../../../tests/kits/fleets/everything.ts";

const valid = join(import.meta.dirname, "../../../config/fixtures/valid");

function passesPolicies(fleet: FleetPlan): void {
  for (const plan of fleet.sites) refuseViolations(fleet, plan);
}

describe("the policies that `up` checks before anything else", function () {
  this.timeout(120_000);

  for (const name of readdirSync(valid)) {
    it(`let a valid fixture through: ${name}`, () => {
      passesPolicies(fleetOrRefuse(join(valid, name)));
    });
  }

  it("let the fleet with every service through, which lacks only those that replace another", () => {
    const fleet = planEverything();
    passesPolicies(fleet);
    const used = new Set(fleet.sites.flatMap(({ services }) => services.map(({ service }) => service)));
    assert.deepEqual(
      catalogue.map(({ name }) => name).filter((name) => !used.has(name)),
      ["servicelb", "local-path", "k3s-traefik", "calico", "own-cni"],
      "add a new service to tests/kits/fleets/everything.yaml",
    );
  });
});
