/** Proxmox HA by rules: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_rules */
import { isDeepStrictEqual } from "node:util";
import { below, unique, type Finding } from "@isthmus/core";
import type { HaPlan, SiteVms, VmNode } from "./plan-types.ts";
import { defineRule } from "./rules.ts";
import type { ProxmoxSettings } from "./schema.ts";

const vmFailoverRule = defineRule({
  id: "vm-failover",
  severity: "high",
  summary: "Only agents without devices fail over, to other hosts of the same Proxmox cluster.",
  fix: "Remove `vm.failoverTo`, or correct its hosts.",
  docs: "docs/guide/proxmox-operations.md#high-availability",
});

/** Servers stay on their hosts; an agent prefers its own, and returns there. */
export function planHa({ nodes, proxmox: { hypervisors } }: SiteVms): HaPlan {
  const nodeOf = (host: string): string => hypervisors[host]?.node ?? host;
  const managed = nodes.filter(
    ({ host, role, vm }) => hypervisors[host]?.api === undefined && (role === "server" || vm.failoverTo !== undefined),
  );
  const priorities = ({ host, vm }: VmNode) => ({
    ...Object.fromEntries((vm.failoverTo ?? []).map((other) => [nodeOf(other), 1])),
    [nodeOf(host)]: 2,
  });
  const servers = managed.filter(({ role }) => role === "server");
  // Proxmox refuses a rule that cannot be met, and one for a single VM.
  const areApart = servers.length > 1 && unique(servers.map(({ host }) => host)).length === servers.length;
  return {
    nodes: Object.fromEntries(managed.map((node) => [node.name, priorities(node)])),
    apart: areApart ? servers.map(({ name }) => name) : [],
  };
}

export function checkFailover({ nodes, proxmox }: Pick<SiteVms, "nodes" | "proxmox">): Finding[] {
  return nodes.flatMap((node) => {
    if (node.vm.failoverTo === undefined) return [];
    const obstacle = obstacleOf(node, proxmox);
    if (obstacle === undefined && proxmox.highAvailability) return [];
    return [
      {
        rule: vmFailoverRule.id,
        at: below(node.from, "vm", "failoverTo"),
        problem: `${node.name} cannot fail over: ${obstacle ?? "Proxmox HA is off"}`,
        fix: obstacle === undefined ? "set `proxmox.highAvailability` to `true`" : "remove `failoverTo`",
      },
    ];
  });
}

function obstacleOf({ role, host, vm }: VmNode, { hypervisors }: ProxmoxSettings): string | undefined {
  const { failoverTo = [], usb = [], pci = [] } = vm;
  if (role === "server") return "an etcd server stays on its host, so that no host has two votes";
  if (usb.length + pci.length > 0) return `it has devices of ${host}`;
  if (failoverTo.every((other) => other === host)) return `${host} is its own host`;
  const outside = [host, ...failoverTo].find((one) => hypervisors[one]?.api !== undefined);
  if (outside !== undefined) return `${outside} is outside the Proxmox cluster`;
  // The VM keeps the names of its bridges, which may lead to other networks there.
  const bridgesOf = (one: string) => hypervisors[one]?.bridges ?? {};
  const other = failoverTo.find((one) => !isDeepStrictEqual(bridgesOf(one), bridgesOf(host)));
  return other === undefined ? undefined : `${other} and ${host} have different names for their bridges`;
}
