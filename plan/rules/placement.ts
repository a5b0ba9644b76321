import {
  controlPlaneTaint,
  formatMebibytes,
  formatMillicores,
  keyText,
  mayRunOn,
  membersAt,
  nodesWithoutImage,
  satisfies,
  tolerates,
  toMebibytes,
  toMillicores,
  unique,
  type Finding,
  type Node,
  type SiteFacts,
  type Workload,
  tooFewNodesRule,
} from "@isthmus/core";
import type { ServicePlan } from "../service-plans.ts";
import { defineRule } from "../rules.ts";
import { keysAsText } from "./shrink.ts";

const labelNobodyHasRule = defineRule({
  id: "label-nobody-has",
  severity: "high",
  summary: "Labels that a workload requires are on some node.",
  fix: "Add the label to `labels` of the nodes that may run it.",
  docs: "docs/reference/site.md#nodes",
});

const architectureMissingRule = defineRule({
  id: "architecture-missing",
  severity: "high",
  summary: "Workloads have images for the nodes that they run on.",
  fix: "Add a node of the architecture to `nodes`, or keep the workload off the others with a taint.",
  docs: "docs/reference/site.md#nodes",
});

export const nodeTooSmallRule = defineRule({
  id: "node-too-small",
  severity: "high",
  summary: "Every node has room for what always runs on it, and every pod fits on some node.",
  fix: "Give one of the `nodes` more, or ask for less.",
  docs: "docs/reference/site.md#nodes",
});

interface Placed {
  readonly plan: ServicePlan;
  readonly workload: Workload;
  readonly site: SiteFacts;
}

/** Every workload has nodes that it may run on, enough of them, and large enough. */
export function checkPlacement(plans: readonly ServicePlan[], site: SiteFacts): Finding[] {
  // A site without nodes lacks more than a place for this.
  if (site.topology.nodes.length === 0) return [];
  return plans.flatMap((plan) => {
    const labels = plan.footprint.workloads.flatMap((workload) => labelNobodyHas({ plan, workload, site }));
    // What a person asks for once is asked for of each of its workloads.
    if (labels.length > 0)
      return labels.filter(({ problem }, index) => labels.findIndex((one) => one.problem === problem) === index);
    return plan.footprint.workloads.flatMap((workload) => {
      const placed = { plan, workload, site };
      const architecture = architectureMissing(placed);
      if (architecture.length > 0) return architecture;
      return [...noNode(placed), ...tooFewNodes(placed), ...nodeTooSmall(placed)];
    });
  });
}

const nameOf = ({ plan, workload }: Placed): string => `${plan.instance}'s ${workload.name}`;

const eligible = ({ workload, site }: Placed): Node[] => site.topology.nodes.filter((node) => mayRunOn(workload, node));

function labelNobodyHas(placed: Placed): Finding[] {
  const { workload, site, plan } = placed;
  return workload.runsOn.required
    .filter((requirement) => !site.topology.nodes.some((node) => satisfies(node.labels, requirement)))
    .map((requirement) => {
      const { key, values, from } = requirement;
      const who = from === undefined ? nameOf(placed) : plan.instance;
      const others = unique(
        site.topology.nodes.flatMap(({ labels }) => (Object.hasOwn(labels, key) ? (labels[key] ?? []) : [])),
      );
      const label = `\`${key}: ${JSON.stringify(values[0] ?? "")}\``;
      return {
        rule: labelNobodyHasRule.id,
        at: from ?? plan.from,
        problem: `${who} requires the label ${key}=${values.join("|")}, and no node of ${site.name} has it`,
        fix:
          others.length === 0 || from === undefined
            ? `add the label ${label} to \`nodes.NAME.labels\` of the nodes that may run it`
            : `set ${keyText(from)} to a value that nodes have: ${others.join(", ")}`,
      };
    });
}

function architectureMissing(placed: Placed): Finding[] {
  const { workload, plan, site } = placed;
  const without = nodesWithoutImage(workload, site.topology.nodes);
  if (without.length === 0) return [];
  const names = without.map((node) => `${node.name} (${node.architecture})`).join(", ");
  return [
    {
      rule: architectureMissingRule.id,
      at: plan.from,
      problem: `${nameOf(placed)} has images for ${workload.architectures.join(" and ")} only, and it would run on ${names}`,
      fix:
        "perNode" in workload.members
          ? "keep it off these nodes with a taint in `nodes.NAME.taints`, or use a service whose image exists for them"
          : `add a node with ${workload.architectures.join(" or ")} to \`nodes\``,
    },
  ];
}

function noNode(placed: Placed): Finding[] {
  if (eligible(placed).length > 0) return [];
  const { workload, plan, site } = placed;
  const blocked = unique(
    site.topology.nodes.flatMap((node) =>
      node.taints.filter((taint) => !tolerates(workload.runsOn.tolerations, taint)).map((taint) => taint.key),
    ),
  );
  return [
    {
      rule: tooFewNodesRule.id,
      at: plan.from,
      problem: `no node of ${site.name} may run ${nameOf(placed)}${blocked.length === 0 ? "" : ` (taints: ${blocked.join(", ")})`}`,
      fix: blocked.includes(controlPlaneTaint.key)
        ? "add an agent with the labels that it requires to `nodes`, or set `workloadsOnServers` to `true`"
        : "add a node without these taints and with the labels that it requires to `nodes`",
    },
  ];
}

function tooFewNodes(placed: Placed): Finding[] {
  const { workload, plan, site } = placed;
  const stated = membersAt(workload, site.name);
  const members = stated ?? eligible(placed).length;
  return workload.runsOn.spread
    .filter((spread) => spread.required && spread.over !== "site")
    .flatMap(({ over }) => {
      const places = unique(eligible(placed).map((node) => (over === "host" ? node.host : node.name)));
      if (places.length >= members || places.length === 0) return [];
      const what = over === "host" ? "physical host" : "node";
      return [
        {
          rule: tooFewNodesRule.id,
          at: plan.from,
          problem: `${nameOf(placed)} has ${members} members that need a ${what} each, and ${places.length} may run them (${places.join(", ")})`,
          fix:
            stated === undefined
              ? `remove its \`podAntiAffinity\` from what ${keyText(plan.from)} names: a DaemonSet has a pod on every node`
              : `ask for ${places.length % 2 === 0 ? places.length - 1 : places.length} in ${keyText(plan.from)}, or add ${members - places.length} more to \`nodes\``,
        },
      ];
    });
}

/** The most that one of `nodes` has. */
export function largest(nodes: readonly Node[]): { readonly memory: number; readonly cpu: number } {
  return {
    memory: Math.max(0, ...nodes.map((node) => toMebibytes(node.memory))),
    cpu: Math.max(0, ...nodes.map((node) => toMillicores(node.cpu))),
  };
}

function lessOrMore({ workload, plan }: Placed): string {
  const keys = keysAsText(workload.sizedBy ?? []) || keyText(plan.from);
  return `ask for less in ${keys}, or give one of the \`nodes\` more`;
}

function nodeTooSmall(placed: Placed): Finding[] {
  const { workload, plan } = placed;
  const nodes = eligible(placed);
  if (nodes.length === 0) return [];
  const { memory, cpu } = largest(nodes);
  const findings: Finding[] = [];
  if (toMebibytes(workload.requests.memory) > memory) {
    const problem = `${nameOf(placed)} requests ${workload.requests.memory} of memory, and the largest node that may run it has ${formatMebibytes(memory)}`;
    findings.push({
      rule: nodeTooSmallRule.id,
      at: plan.from,
      problem,
      fix: lessOrMore(placed),
    });
  }
  if (toMillicores(workload.requests.cpu) > cpu) {
    const problem = `${nameOf(placed)} requests ${formatMillicores(toMillicores(workload.requests.cpu))} cores, and the largest node that may run it has ${formatMillicores(cpu)}`;
    findings.push({
      rule: nodeTooSmallRule.id,
      at: plan.from,
      problem,
      fix: lessOrMore(placed),
    });
  }
  return findings;
}
