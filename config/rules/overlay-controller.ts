import { below, contains, usableRange, type Finding, type SourcePath } from "@isthmus/core";
import { fleetFile } from "../files.ts";
import { oneOf } from "../findings.ts";
import type { Model } from "../load.ts";
import { defineRule } from "../rules.ts";
import { outside, poolPlace } from "./addresses.ts";

const unknownControllerRule = defineRule({
  id: "unknown-controller",
  severity: "high",
  summary: "The overlay's controller and bridges are nodes of the sites that are named with them.",
  fix: "Write a node of that site in `overlay.controller.node`.",
  docs: "docs/guide/overlay.md#machines-join-a-zerotier-network",
  needsWhole: ["overlay"],
});

/** The overlay's controller is there, and gives out addresses of the overlay. */
export function checkController({ fleet: { overlay }, sites }: Model): Finding[] {
  if (overlay?.provider !== "zerotier" || overlay.controller === undefined) return [];
  const { autoAssign, bridged = [] } = overlay.controller;
  const at: SourcePath = `${fleetFile}#/overlay/controller`;
  return [
    ...(autoAssign === undefined ? [] : poolPlace(autoAssign, below(at, "autoAssign"), [overlay.cidr])),
    ...unknownNode(overlay.controller, at, sites),
    ...bridged.flatMap((one, index) => {
      const from = below(at, "bridged", `${index}`);
      const isInside = contains(usableRange(overlay.cidr), one.address);
      return [
        ...unknownNode(one, from, sites),
        ...(isInside ? [] : [outside(one.address, below(from, "address"), [overlay.cidr])]),
      ];
    }),
  ];
}

function unknownNode(
  place: Readonly<Record<"site" | "node", string>>,
  at: SourcePath,
  sites: Model["sites"],
): Finding[] {
  const nodes = sites.find(({ name }) => name === place.site)?.nodes;
  const [key, within] = nodes === undefined ? (["site", "the fleet"] as const) : (["node", place.site] as const);
  const names = (nodes ?? sites).map(({ name }) => name);
  if (names.includes(place[key])) return [];
  const fix = oneOf(place[key], names) ?? `name one of its \`${key}s\``;
  return [
    {
      rule: unknownControllerRule.id,
      at: below(at, key),
      problem: `"${place[key]}" is not a ${key} of ${within}`,
      fix,
    },
  ];
}
