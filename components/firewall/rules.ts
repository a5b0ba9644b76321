import { nodePortRange, unique, type Opening, type Origin } from "@isthmus/core";
import type { FirewallPlan, NodeFirewall } from "./plan.ts";

/** Replaces the table as a whole: nft applies a file all at once, or nothing of it. */
const table = "table inet isthmus";
const emptied = `# By Isthmus: docs/guide/firewall.md says how to get in where these keep you out.\n${table}\ndelete ${table}\n`;

/** What takes all rules away. */
export const noRules = emptied;

type Stated = Pick<FirewallPlan, "addresses" | "inside">;

/**
 * A node's rules, as nftables reads them. They stand beside those of Kubernetes, flannel and whoever else: a packet has to pass
 * all of them. What Kubernetes forwards is judged by the port that was asked for, before kube-proxy puts another one in its place; what is
 * addressed to the node itself, when it arrives there.
 */
export function rulesText(node: NodeFirewall, { addresses, inside }: Stated): string {
  const chains = `	chain asked {
		type filter hook prerouting priority dstnat - 10; policy accept;
		iifname "lo" accept
		ct state established,related accept
${insideText(inside)}		fib daddr type local meta l4proto { tcp, udp } th dport ${nodePortRange} jump services
	}
	chain services {
${lines([...node.forwards, ...node.listens.filter(mayBeForwarded)], addresses)}		drop
	}
	chain arriving {
		type filter hook input priority filter; policy drop;
		iifname "lo" accept
		ct state established,related accept
		ct status dnat accept
		meta l4proto { icmp, igmp, ipv6-icmp } accept
		udp dport { ${alwaysOpen.join(", ")} } accept
		ip saddr @nodes ip protocol vrrp accept
${node.trusts.map((origin) => `		ip saddr @${origin} accept\n`).join("")}${node.searches ? searching : ""}${lines(node.listens, addresses)}${refusal}	}
`;
  const used = origins.filter((origin) => chains.includes(`@${origin} `));
  return `${emptied}${table} {\n${used.map((origin) => setText(origin, addresses[origin])).join("")}${chains}}\n`;
}

/**
 * Neighbours are told at once that nobody listens for them; strangers hear nothing. Who left the cluster keeps its last rules, and a node that joins
 * later takes silence of a host that is up for a firewall in its way.
 */
const refusal = `		ip saddr @site meta l4proto tcp reject with tcp reset
		ip saddr @site reject
`;

/** Offers of DHCP, for both families, and names of the local network (mDNS). */
export const alwaysOpen = [68, 546, 5353] as const;

/** Whoever listens on a port that a Service could have is asked by the same way. */
const mayBeForwarded = ({ port }: Opening): boolean => Number(port) >= 30000 && Number(port) <= 32767;

const origins = ["nodes", "servers", "pods", "site", "overlay", "elsewhere", "management"] as const;

/** Single addresses may have an end: see `leaving` in scripts/firewall.sh. */
const setText = (origin: string, elements: readonly string[]): string =>
  `	set ${origin} {
		type ipv4_addr
		${elements.some((one) => one.includes("/")) ? "flags interval\n		auto-merge" : "flags timeout"}
		elements = { ${unique(elements).join(", ")} }
	}
`;

/** Services have addresses to which any node forwards, whoever asks it. */
const insideText = (networks: readonly string[]): string =>
  networks.length === 0 ? "" : `		ip daddr { ${networks.join(", ")} } ip saddr != @nodes ip saddr != @pods drop\n`;

/** Who was asked by multicast answers from an address that nobody wrote to: conntrack knows no such connection. */
const searching = `		ip saddr @site fib daddr type multicast accept
		ip saddr @site udp dport 32768-60999 accept
`;

/** One line for each origin and protocol, with all of its ports. */
function lines(openings: readonly Opening[], addresses: FirewallPlan["addresses"]): string {
  const all: readonly Origin[] = [...origins, "anybody"];
  return all
    .filter((origin) => origin === "anybody" || addresses[origin].length > 0)
    .flatMap((origin) =>
      (["tcp", "udp"] as const).map((protocol) => {
        const open = openings.filter((one) => one.protocol === protocol && one.from.includes(origin));
        const ports = unique(open.map(({ port }) => port));
        const from = origin === "anybody" ? "" : `ip saddr @${origin} `;
        return ports.length === 0 ? "" : `		${from}${protocol} dport { ${ports.join(", ")} } accept\n`;
      }),
    )
    .join("");
}
