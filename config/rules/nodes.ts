import {
  below,
  eitherKey,
  evenVotersRule,
  formatMebibytes,
  keyText,
  toMebibytes,
  toMillicores,
  type Finding,
  type Node,
} from "@isthmus/core";
import { macTwiceRule } from "@isthmus/proxmox";
import { oneOf } from "../findings.ts";
import { nameTwiceRule, type Model, type SiteModel } from "../load.ts";
import { hypervisorsTwice } from "./hypervisors.ts";
import { namesWithDots } from "./node-names.ts";
import { defineRule } from "../rules.ts";

const noServerRule = defineRule({
  id: "no-server",
  severity: "high",
  summary: "A cluster has a server.",
  fix: "Set `role` to `server` for one node, or for three.",
  docs: "docs/reference/site.md#nodes",
});

const unknownHostRule = defineRule({
  id: "unknown-host",
  severity: "high",
  summary: "A VM runs on a host of its site.",
  fix: "Write the name of one of the site's `hosts`.",
  docs: "docs/reference/site.md#hosts",
  oncePerName: true,
});

const vmCoresRule = defineRule({
  id: "vm-cores",
  severity: "high",
  summary: "A VM has no more cores than its host.",
  fix: "Lower `vm.cores`, or correct `cores` of the host.",
  docs: "docs/reference/site.md#hosts",
});

const hostOvercommittedRule = defineRule({
  id: "host-overcommitted",
  severity: "high",
  summary: "The VMs of a host together do not have more memory than it has for them.",
  fix: "Lower `vm.memory` of some VMs, or set their `vm.host` to another host.",
  docs: "docs/reference/site.md#hosts",
  needsWhole: [],
});

/** Clusters keep quorum, machines exist once, and hosts have room for their VMs. */
export function checkNodes(model: Model): Finding[] {
  return [
    ...model.sites.flatMap((site) => [
      ...namesWithDots(site),
      ...servers(site),
      ...hosts(site),
      ...hypervisorsTwice(site),
      ...macsTwice(site),
    ]),
    ...namesTwice(model),
  ];
}

function servers(site: SiteModel): Finding[] {
  const names = site.nodes.filter(({ role }) => role === "server").map(({ name }) => name);
  const at = below(site.from, "nodes");
  if (names.length === 0) {
    return [
      {
        rule: noServerRule.id,
        at,
        problem: "no node has the role server",
        fix: "set `nodes.NAME.role` to `server` for one node, or for three",
      },
    ];
  }
  if (names.length % 2 === 1) return [];
  const less = names.length - 1;
  return [
    {
      rule: evenVotersRule.id,
      at,
      problem: `${names.length} servers (${names.join(", ")}) survive the loss of ${survivable(names.length)}, as ${less} would: the last one only adds something that can fail`,
      fix: `set \`nodes.NAME.role\` so that there are ${less} or ${names.length + 1} servers`,
    },
  ];
}

const survivable = (voters: number): number => Math.ceil(voters / 2) - 1;

/** What Proxmox takes for itself, in MiB: https://www.proxmox.com/en/products/proxmox-virtual-environment/requirements (2 GB). */
const ownMemory = 2048;

function unknownHosts(site: SiteModel): Finding[] {
  const spread = site.proxmox?.spreadOver ?? [];
  const named = [
    ...spread.map((host, index) => ({ host, at: below(site.from, "proxmox", "spreadOver", index) })),
    ...site.nodes.flatMap(({ vm, host, from }) => [
      ...(vm === undefined || host === "" || spread.includes(host) ? [] : [{ host, at: below(from, "vm", "host") }]),
      ...(vm?.failoverTo ?? []).map((other, index) => ({ host: other, at: below(from, "vm", "failoverTo", index) })),
    ]),
  ];
  const unknown = named
    .filter(({ host }) => !Object.hasOwn(site.hosts, host))
    .map(({ host, at }) => ({
      rule: unknownHostRule.id,
      at,
      problem: `"${host}" is not a host of ${site.name}`,
      fix: oneOf(host, Object.keys(site.hosts)) ?? `describe it under \`hosts\``,
    }));
  const unplaced = site.nodes
    .filter(({ host }) => host === "")
    .map(({ name, from }) => ({
      rule: unknownHostRule.id,
      at: below(from, "vm"),
      problem: `${name} has no host`,
      fix: "add `host`, or list hosts in `proxmox.spreadOver`",
    }));
  return [...unknown, ...unplaced];
}

function hosts(site: SiteModel): Finding[] {
  const placed = site.nodes.filter(({ vm }) => vm !== undefined);
  const wide = placed.flatMap(({ host, cpu, from }) => {
    const cores = site.hosts[host]?.cores;
    if (cores === undefined || toMillicores(cpu) <= 1000 * cores) return [];
    return [
      {
        rule: vmCoresRule.id,
        at: below(from, "vm", "cores"),
        // `vm_start` in PVE/QemuServer.pm: "MAX N vcpus allowed per VM on this node".
        problem: `${cpu} cores are more than the ${cores} of ${host}: Proxmox does not start such a VM`,
        fix: `set \`cores\` to \`${cores}\` or less, or correct ${keyText(below(site.from, "hosts", host, "cores"))}`,
      },
    ];
  });
  const crowded = Object.entries(site.hosts).flatMap(([name, host]) => {
    const wanted = placed
      .filter((node) => node.host === name)
      .reduce((sum, { memory }) => sum + toMebibytes(memory), 0);
    const room = toMebibytes(host.memory) - ownMemory;
    if (wanted <= room) return [];
    const problem = `its VMs have ${formatMebibytes(wanted)} of memory together, and the host has "${host.memory}", ${formatMebibytes(ownMemory)} of it for itself`;
    return [
      {
        rule: hostOvercommittedRule.id,
        at: below(site.from, "hosts", name, "memory"),
        problem,
        fix: "lower `nodes.NAME.vm.memory` of some of them, or set their `nodes.NAME.vm.host` to another host",
      },
    ];
  });
  return [...unknownHosts(site), ...wide, ...crowded];
}

/** Cards of machines are known by them. VMs that have the same one are told of by their package. */
function macsTwice({ nodes }: SiteModel): Finding[] {
  const known = nodes.flatMap((node) => {
    const mac = node.mac ?? node.vm?.mac;
    return mac === undefined
      ? []
      : [{ node, mac, at: below(node.from, node.vm === undefined ? "machine" : "vm", "mac") }];
  });
  return known.flatMap(({ node, mac, at }, index) => {
    const other = known.slice(0, index).find((one) => one.mac === mac);
    if (other === undefined || (node.vm !== undefined && other.node.vm !== undefined)) return [];
    const problem = `MAC address "${mac}" of ${node.name} is also that of ${other.node.name}`;
    return [{ rule: macTwiceRule.id, at, problem, fix: `change ${eitherKey(at, other.at)}` }];
  });
}

/** Node names are DNS names of the fleet. */
function namesTwice(model: Model): Finding[] {
  const first = new Map<string, Node>();
  return model.sites
    .flatMap(({ nodes }) => nodes)
    .flatMap((node) => {
      const { name, from } = node;
      const other = first.get(name);
      if (other === undefined) {
        first.set(name, node);
        return [];
      }
      return [
        {
          rule: nameTwiceRule.id,
          at: from,
          problem: `"${name}" is also a node of ${other.site}`,
          fix: `rename ${eitherKey(from, other.from)}: node names are DNS names of the whole fleet`,
        },
      ];
    });
}
