import { below, nodesOpenTo, quote, type Finding, type SourcePath } from "@isthmus/core";
import { defineRule } from "../rules.ts";
import { targetsOf, type Context, type Experiment } from "./schema.ts";

const targetRule = defineRule({
  id: "chaos-target-missing",
  severity: "high",
  summary: "A chaos experiment names a namespace, node or site that it can hit.",
  fix: "Name one of those that the message lists.",
  docs: "docs/guide/chaos.md",
});

/** Where an experiment runs while it drains a node: it would evict itself there, and leave the node cordoned. */
export const nodeBeside = ({ site }: Pick<Context, "site">, drained: string): string | undefined =>
  [...nodesOpenTo(site.topology), ...site.topology.nodes].find(({ name }) => name !== drained)?.name;

function oneOf(
  names: readonly string[],
  { name, what, at }: { name: string; what: string; at: SourcePath },
): Finding[] {
  if (names.includes(name)) return [];
  const fix =
    names.length === 0 ? "take it out of `experiments`" : `write ${names.map((one) => `\`${one}\``).join(" or ")}`;
  return [{ rule: targetRule.id, at, problem: `${quote(name)} is not ${what}`, fix }];
}

function checkOne({ site }: Context, one: Experiment, at: SourcePath): Finding[] {
  if (one.fault === "node") {
    const names = site.topology.nodes
      .map(({ name }) => name)
      .filter((name) => nodeBeside({ site }, name) !== undefined);
    return oneOf(names, { name: one.node, what: "a node that can be drained from another one", at: below(at, "node") });
  }
  const namespaces = targetsOf(one).flatMap(({ namespace }, index) =>
    site.namespaces.includes(namespace)
      ? []
      : {
          rule: targetRule.id,
          at: below(at, "workloads", index),
          problem: `${quote(one.workloads[index] ?? "")} is not in the namespace of a service`,
          fix: `begin this entry of \`workloads\` with one of: ${site.namespaces.join(", ")}`,
        },
  );
  if (one.fault === "pod") return namespaces;
  // Without addresses, Litmus would cut the pods off from everything.
  const reached = site.peers.filter(({ nodes }) => nodes.length > 0).map(({ name }) => name);
  return [
    ...namespaces,
    ...oneOf(reached, { name: one.site, what: "a site that this one reaches", at: below(at, "site") }),
  ];
}

export const check = (context: Context): Finding[] =>
  Object.entries(context.args.experiments).flatMap(([name, one]) =>
    checkOne(context, one, below(context.from, "experiments", name)),
  );
