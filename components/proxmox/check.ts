import { below, eitherKey, quote, type Finding } from "@isthmus/core";
import { checkDevices } from "./devices.ts";
import { checkFailover } from "./ha.ts";
import type { SiteVms, VmNode } from "./plan-types.ts";
import { defineRule } from "./rules.ts";

const vmIdTwiceRule = defineRule({
  id: "vm-id-twice",
  severity: "high",
  summary: "VM ids are unique in a Proxmox cluster.",
  fix: "Change `vm.id` of one of them.",
  docs: "docs/guide/proxmox.md#5-stack-file",
  needsWhole: [],
});

export const macTwiceRule = defineRule({
  id: "mac-twice",
  severity: "high",
  summary: "MAC addresses are unique.",
  fix: "Correct `mac` of one of them. A VM needs none: Proxmox chooses one.",
  docs: "docs/guide/proxmox.md#5-stack-file",
  needsWhole: [],
});

type Checked = Pick<SiteVms, "proxmox" | "nodes">;

/** What a schema cannot check: ids and MAC addresses that are used twice, devices, failover. */
export function checkVms(site: Checked): readonly Finding[] {
  return [...vmIdsTwice(site), ...macsTwice(site), ...checkDevices(site), ...checkFailover(site)];
}

/** Ids are unique in a Proxmox cluster; a host with an API of its own is outside it. */
function vmIdsTwice(site: Checked): Finding[] {
  const { hypervisors, api } = site.proxmox;
  const endpointOf = ({ host }: VmNode): string =>
    (Object.hasOwn(hypervisors, host) ? hypervisors[host]?.api : undefined)?.endpoint ?? api.endpoint;
  return twice(site.nodes, (machine) => `${endpointOf(machine)} ${machine.vm.id}`).map(([machine, first]) => ({
    rule: vmIdTwiceRule.id,
    at: below(machine.from, "vm", "id"),
    problem: `VM id ${machine.vm.id} of ${machine.name} is also that of ${first.name}`,
    fix: `change ${eitherKey(below(machine.from, "vm", "id"), below(first.from, "vm", "id"))}`,
  }));
}

function macsTwice({ nodes }: Checked): Finding[] {
  const chosen = nodes.filter(({ vm }) => vm.mac !== undefined);
  return twice(chosen, ({ vm }) => vm.mac).map(([machine, first]) => ({
    rule: macTwiceRule.id,
    at: below(machine.from, "vm", "mac"),
    problem: `MAC address ${quote(machine.vm.mac)} of ${machine.name} is also that of ${first.name}`,
    fix: "remove `mac`, and Proxmox chooses one",
  }));
}

/** Each machine whose key an earlier one has, with that one. */
function twice(nodes: readonly VmNode[], key: (node: VmNode) => unknown): [VmNode, VmNode][] {
  const first = new Map<unknown, VmNode>();
  return nodes.flatMap((node) => {
    const earlier = first.get(key(node));
    if (earlier === undefined) first.set(key(node), node);
    return earlier === undefined ? [] : [[node, earlier] satisfies [VmNode, VmNode]];
  });
}
