import { below, type Finding, type SourcePath } from "@isthmus/core";
import { aptProxyFile, planMachine, type KnownMachine } from "@isthmus/hosts";
import { checkVms, planVms, segmentOf, type SiteVms, type VmNode, type VmsPlan } from "@isthmus/proxmox";
import type { SiteModel } from "../../config/load.ts";
import { defineRule } from "../rules.ts";
import { vmFirewalls, type Running } from "../vm-firewalls.ts";
import type { PreparationPlan } from "./preparation.ts";

const proxmoxMissingRule = defineRule({
  id: "proxmox-missing",
  severity: "high",
  summary: "A site with VMs says how its Proxmox is reached.",
  fix: "Add `proxmox` to the site, or describe the node with `machine`.",
  docs: "docs/guide/proxmox.md#5-stack-file",
});

const vmNetworkIncompleteRule = defineRule({
  id: "vm-network-incomplete",
  severity: "high",
  summary: "A network with VMs has a gateway and name servers.",
  fix: "Add `gateway` and `dns` to the network.",
  docs: "docs/reference/site.md#networks",
});

const vmNetworksRule = defineRule({
  id: "vm-networks",
  severity: "high",
  summary: "Networks with VMs have a bridge or a VLAN tag of their own.",
  fix: "Set `bridge` or `vlan` of the network, or give the VM an address in another one.",
  docs: "docs/guide/proxmox.md#networks",
});

const proxmoxPrerequisiteRule = defineRule({
  id: "proxmox-prerequisite",
  severity: "high",
  summary: "Proxmox' backup job has a pool to back up, and its firewall knows every open port.",
  fix: "Add what the message names, such as `proxmox.pool` or `firewall`.",
  docs: "docs/guide/proxmox-operations.md#backups",
});

/** The machines of a site: VMs that are created, and existing machines. */
export interface MachinesPlan {
  /** Absent where the site has no VMs. */
  readonly virtual?: VmsPlan;
  readonly existing: readonly KnownMachine[];
}

export function planSiteMachines(
  site: SiteModel,
  domain: string,
  running: Running & { readonly preparation: PreparationPlan },
): { plan: MachinesPlan; findings: readonly Finding[] } {
  const existing = site.nodes.flatMap(({ machine, ...node }) =>
    machine === undefined ? [] : [planMachine({ ...node, machine })],
  );
  const { vms, findings } = statedVms(site, domain);
  if (vms === undefined) return { plan: { existing }, findings };
  const mistakes = [...checkVms(vms), ...missingPrerequisites(site)];
  // A VM on a host that is not there is told by itself.
  const nodes = vms.nodes.filter(({ host }) => Object.hasOwn(vms.proxmox.hypervisors, host));
  const virtual = planVms({
    ...vms,
    nodes,
    voters: site.nodes.filter(({ role }) => role === "server").length,
    hasReplicas: site.nodes.length > 1 && running.services.some(({ service }) => service === "longhorn"),
    firstFiles: Object.fromEntries(
      running.preparation.vms.map(({ node, proxy }) => [node.name, proxy === undefined ? [] : [aptProxyFile(proxy)]]),
    ),
    ...(vms.proxmox.firewall ? { firewalls: vmFirewalls(site, running) } : {}),
  });
  return { plan: { virtual, existing }, findings: [...mistakes, ...findings] };
}

function missingPrerequisites({ proxmox, firewall = false, kubernetes, from }: SiteModel): Finding[] {
  const needs = [
    {
      key: "backup",
      lacks: proxmox?.backup !== undefined && proxmox.pool === undefined,
      problem: "the backup job covers the VMs of a pool, and the site has no pool",
      fix: "add `proxmox.pool`; docs/guide/proxmox.md says how existing VMs are moved into it",
    },
    {
      key: "firewall",
      lacks: proxmox?.firewall === true && firewall === false,
      problem: "Proxmox is to enforce the site's firewall, and the site has none",
      fix: "add `firewall` to the site, or remove `proxmox.firewall`",
    },
    {
      key: "firewall",
      lacks: proxmox?.firewall === true && !kubernetes.disable.includes("servicelb"),
      problem: "Proxmox' firewall would block the ports that ServiceLB opens on the nodes",
      fix: "use `services.metallb` instead of ServiceLB, or remove `proxmox.firewall`",
    },
  ];
  return needs
    .filter(({ lacks }) => lacks)
    .map(({ key, problem, fix }) => ({
      rule: proxmoxPrerequisiteRule.id,
      at: below(from, "proxmox", key),
      problem,
      fix,
    }));
}

/** What the site's VMs are planned from, or why it does not suffice. */
function statedVms(site: SiteModel, domain: string): { vms?: SiteVms; findings: readonly Finding[] } {
  const nodes = site.nodes.flatMap(({ vm, ...node }): VmNode[] => (vm === undefined ? [] : [{ ...node, vm }]));
  const [first] = nodes;
  if (first === undefined) return { findings: [] };
  const { name, networks, proxmox } = site;
  if (proxmox === undefined) {
    const problem = `${first.name} is a VM, and the site does not say how its Proxmox is reached`;
    const fix = "add `proxmox` to the site, or describe the node with `machine` instead of `vm`";
    return { findings: [{ rule: proxmoxMissingRule.id, at: first.from, problem, fix }] };
  }
  // A network that is not there, and an address that is in none, are told by themselves.
  const isThere = (network = ""): boolean => Object.hasOwn(networks, network);
  const placed = nodes
    .filter(({ network }) => isThere(network))
    .map((node) => ({ ...node, alsoIn: (node.alsoIn ?? []).filter(({ network }) => isThere(network)) }));
  const vms = { site: name, domain, networks, proxmox, nodes: placed };
  const findings = [...onOneSegment(vms), ...withoutRoute(site, placed)];
  return findings.length > 0 ? { findings } : { vms, findings };
}

/** Cloud-init writes a VM's network settings from these; a machine that is there already has its own. */
function withoutRoute(site: SiteModel, nodes: readonly VmNode[]): Finding[] {
  return Object.entries(site.networks).flatMap(([name, network]) => {
    const first = nodes.find((node) => node.network === name);
    const missing = (["gateway", "dns"] as const).filter((key) => network[key] === undefined);
    if (first === undefined || missing.length === 0) return [];
    return [
      {
        rule: vmNetworkIncompleteRule.id,
        at: below(site.from, "networks", name),
        problem: `network "${name}" has no ${missing.join(" and no ")}, without which cloud-init cannot set up ${first.name}`,
        fix: `add ${missing.map((key) => (key === "gateway" ? "`gateway`, the router's address" : "`dns`, a list of name servers")).join(", and ")}`,
      },
    ];
  });
}

/** A VM in a network, and where that is said. */
interface Placed {
  readonly vm: string;
  readonly network: string;
  readonly said: string;
  readonly at: SourcePath;
}

const placesOf = ({ name: vm, address, network = "", alsoIn = [], from }: VmNode): Placed[] => [
  { vm, network, said: address, at: below(from, "address") },
  ...alsoIn.map((one, index) => ({
    vm,
    network: one.network,
    said: one.network,
    at: below(from, "alsoIn", `${index}`, "network"),
  })),
];

/** VMs in networks that nothing tells apart on their hosts would be in one of them: most are taken for right. */
function onOneSegment({ networks, proxmox, nodes }: SiteVms): Finding[] {
  const places = nodes.flatMap(placesOf);
  const used = Object.entries(networks)
    .map(([name, network]) => {
      const { bridge, vlan } = segmentOf(network, proxmox);
      const segment = vlan === undefined ? `${bridge} without a VLAN tag` : `${bridge} with VLAN tag ${vlan}`;
      return { name, segment, inside: places.filter((place) => place.network === name) };
    })
    .filter(({ inside }) => inside.length > 0)
    .sort((a, b) => b.inside.length - a.inside.length);
  return used.flatMap(({ name, segment, inside }, index) => {
    const other = used.slice(0, index).find((one) => one.segment === segment);
    if (other === undefined) return [];
    const why = `is on ${segment}, as ${other.name} is, where ${other.inside[0]?.vm ?? ""} stands`;
    return inside.map(({ said, at }) => ({
      rule: vmNetworksRule.id,
      at,
      problem: said === name ? `"${name}" ${why}` : `"${said}" is in network ${name}, which ${why}`,
      fix: `set \`networks.${name}.vlan\` or \`networks.${name}.bridge\` as it is on the Proxmox hosts, or use ${other.name} instead`,
    }));
  });
}
