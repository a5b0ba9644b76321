import { below, contains, keyText, mayRunOn, usableRange, type Finding } from "@isthmus/core";
import { overlayCidr } from "@isthmus/overlay";
import { oneOf } from "../../config/findings.ts";
import type { Model } from "../../config/load.ts";
import { outside } from "../../config/rules/addresses.ts";
import type { SitePlan } from "../plans.ts";
import { defineRule } from "../rules.ts";
import { isWatched, witnessKey } from "../witness.ts";

const witnessRule = defineRule({
  id: "witness-hears-nothing",
  severity: "high",
  summary: "A site manages the witness, and the monitoring of at least one can call it over the overlay.",
  fix: "Name a site in `witness.managedBy`, add the service monitoring, and give its nodes addresses on the overlay.",
  docs: "docs/guide/witness.md",
});

/** A witness that hears nothing either alerts for ever, or never. */
export function checkWitness({ fleet, sites: stated }: Model, sites: readonly SitePlan[]): Finding[] {
  const { witness, overlay } = fleet;
  if (witness === undefined) return [];
  const [rule, at, address] = [witnessRule.id, below(witnessKey, "overlay"), `"${witness.overlay}"`];
  if (overlay === undefined)
    return [
      { rule, at, problem: `${address} is on no overlay`, fix: "add `overlay` to the fleet, or remove `witness`" },
    ];
  const cidr = overlayCidr(overlay);
  const nobody = {
    problem: `no site calls ${address}, because none has monitoring`,
    fix: "add the service monitoring to a site, or remove `witness`",
  };
  const unknown = {
    at: below(witnessKey, "managedBy"),
    problem: `"${witness.managedBy}" is not a site of the fleet`,
    fix: oneOf(witness.managedBy, fleet.sites) ?? "",
  };
  return [
    ...(fleet.sites.includes(witness.managedBy) ? [] : [{ rule, ...unknown }]),
    ...(cidr === undefined || contains(usableRange(cidr), witness.overlay)
      ? []
      : [outside(witness.overlay, at, [cidr])]),
    ...(stated.some(isWatched) ? sites.flatMap(offTheOverlay) : [{ rule, at, ...nobody }]),
  ];
}

function offTheOverlay({ facts, services }: SitePlan): Finding[] {
  const callers = services.flatMap(({ footprint, traits }) =>
    footprint.workloads.filter(({ name }) => name === traits?.callsWitnessFrom),
  );
  return facts.topology.nodes
    .filter((node) => node.overlayAddress === undefined && callers.some((caller) => mayRunOn(caller, node)))
    .map(({ name, from }) => ({
      rule: witnessRule.id,
      at: from,
      problem: `Alertmanager may run on "${name}", and the witness would not know its calls from there`,
      fix: `set ${keyText(below(from, "overlay"))} to its address on the overlay`,
    }));
}
