import assert from "node:assert/strict";
import { join } from "node:path";
import { assess, budget, disksBudget, serves } from "@isthmus/availability";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { policyView } from "../../program/policy-view.ts";
import { viewOf } from "../stack-view.ts";
import { budgetOf, disksOf, fleetOf, isOutcome } from "./fleet.ts";

/** All that concerns one site alone: a stack knows nothing of the others, nor of errands there. */
const atOneSite = ["pod", "node", "host", "internet", "dns"];

describe("a fleet that is read off a stack's components @slow", function () {
  for (const name of ["", "examples/ha-pi-proxmox", "examples/three-pi"]) {
    it(`is that of the plan: ${name || "the default stacks"}`, () => {
      const { sites, footprint } = fleetOrRefuse(join(import.meta.dirname, "../..", name));
      const ofPlan = budget(footprint.topology, footprint.services);
      const disksOfPlan = disksBudget(footprint.topology, footprint.services);
      for (const plan of sites) {
        const site = plan.facts.name;
        const stack = viewOf(new Map(policyView(plan).map((one) => [one.urn, one])));
        const read = fleetOf(stack);
        assert.ok(!isOutcome(read), JSON.stringify(read));
        const own = <T extends { readonly site: string }>(all: readonly T[]) => all.filter((one) => one.site === site);
        assert.deepEqual(budgetOf(stack), { nodes: own(ofPlan.nodes), sites: own(ofPlan.sites) });
        assert.deepEqual(disksOf(stack), { disks: own(disksOfPlan.disks), sites: own(disksOfPlan.sites) });
        const verdicts = (all: ReturnType<typeof assess>) =>
          all
            .filter(({ service, failure }) => service.startsWith(`${site}/`) && atOneSite.includes(failure.kind))
            .filter(({ failure }) => !("site" in failure) || failure.site === site)
            .map(({ service, failure, during, after }) =>
              JSON.stringify([service, failure, serves(during), serves(after)]),
            );
        assert.deepEqual(verdicts(assess(read.footprint)), verdicts(assess(footprint)));
      }
    });
  }
});
