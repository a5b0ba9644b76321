/** The nodes' firewall once more, in the terms of Proxmox, where root of a VM cannot switch it off. */
import { unique, type Node, type Opening } from "@isthmus/core";
import { alwaysOpen, type Addresses, type FirewallPlan, type NodeFirewall } from "@isthmus/firewall";
import type { VmFirewallRule } from "@isthmus/proxmox";
import type { SiteModel } from "../config/load.ts";
import { eitherProtocol, forwardedHostPorts } from "./host-ports.ts";
import type { ServicePlan } from "./service-plans.ts";

/** What runs on a site's nodes, and who may reach it. */
export interface Running {
  readonly services: readonly ServicePlan[];
  readonly firewall: FirewallPlan | undefined;
}

/** By node. Rules name the networks of nodes, not their addresses: one that joins or leaves waits for no rule. */
export function vmFirewalls(
  site: SiteModel,
  { services, firewall }: Running,
): Readonly<Record<string, readonly VmFirewallRule[]>> {
  if (firewall === undefined) return {};
  const networks = unique(site.nodes.flatMap(({ network = "" }) => site.networks[network]?.cidr ?? []));
  const addresses = { ...firewall.addresses, nodes: networks, servers: networks };
  const further: readonly Opening[] = [
    // A new VM is reached by its own address until it has joined the overlay.
    { port: 22, protocol: "tcp", from: ["site"] },
    ...alwaysOpen.map((port): Opening => ({ port, protocol: "udp", from: ["anybody"] })),
    ...services.flatMap(forwardedHostPorts).flatMap((port) => eitherProtocol(port, ["anybody"])),
  ];
  return Object.fromEntries(
    site.nodes.flatMap((node) => {
      const own = firewall.nodes.find((one) => one.node === node.name);
      return own === undefined ? [] : [[node.name, [...accepted(own, further, addresses), ...refused(node, site)]]];
    }),
  );
}

function accepted(node: NodeFirewall, further: readonly Opening[], addresses: Addresses): VmFirewallRule[] {
  const answers: Opening[] = node.searches ? [{ port: "32768-60999", protocol: "udp", from: ["site"] }] : [];
  const ports = [...node.listens, ...node.forwards, ...further, ...answers].flatMap(({ port, protocol, from }) => {
    const match = { proto: protocol, dport: String(port).replace("-", ":") };
    if (from.includes("anybody")) return [match];
    return sources(from.flatMap((origin) => (origin === "anybody" ? [] : addresses[origin]))).map((source) => ({
      ...match,
      source,
    }));
  });
  const matches = [
    { proto: "icmp" },
    { proto: "ipv6-icmp" },
    ...sources(addresses.nodes).map((source) => ({ proto: "vrrp", source })),
    ...sources(node.trusts.flatMap((origin) => addresses[origin])).map((source) => ({ source })),
    ...ports,
  ];
  return [...new Map(matches.map((match) => [JSON.stringify(match), match])).values()].map((match) => ({
    action: "ACCEPT",
    ...match,
  }));
}

/** Proxmox takes 512 characters a list. */
const networksInRule = 25;

/** No network makes no rule: one without a source would let everybody in. */
function sources(networks: readonly string[]): string[] {
  const all = unique(networks);
  return all.length === 0 ? [] : [all.slice(0, networksInRule).join(","), ...sources(all.slice(networksInRule))];
}

/** What the node only forwards passes: to pods, to addresses of load balancers, to the overlay. */
function refused({ address, alsoIn = [] }: Node, { kubernetes: { api } }: SiteModel): VmFirewallRule[] {
  const own = [
    address,
    ...alsoIn.flatMap((card) => card.address ?? []),
    ...(api.kind === "kube-vip" ? [api.address] : []),
  ];
  return [
    // One for each address: the provider puts a changed rule first for a moment, where it would cut off the others, too.
    ...own.map((dest): VmFirewallRule => ({ action: "REJECT", dest })),
    { action: "DROP", dest: "::/1,8000::/1" },
  ];
}
