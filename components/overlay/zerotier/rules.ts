import { familyOf, hostCidr } from "@isthmus/core";
import type { OverlayReach, ReachedSite } from "../reach.ts";
import type { ZerotierSettings } from "../schema.ts";

/** A condition, as the rules editor reads it and as a controller keeps it. */
interface Match {
  readonly text: string;
  readonly kept: Readonly<Record<string, string | number>>;
  /** It is met where this is not so. */
  readonly not?: true;
}

/** What happens to a packet that meets all conditions. */
interface FlowRule {
  readonly action: "accept" | "drop";
  readonly matches: readonly Match[];
}

// Names and numbers: https://github.com/zerotier/ZeroTierOne/blob/36b4659f77bc480fdc510304bc53f009fde5d629/rule-compiler/rule-compiler.js
const ipv4: Match = { text: "ethertype ipv4", kept: { type: "MATCH_ETHERTYPE", etherType: 0x0800 } };
const ipv6: Match = { text: "ethertype ipv6", kept: { type: "MATCH_ETHERTYPE", etherType: 0x86dd } };
const arp: Match = { text: "ethertype arp", kept: { type: "MATCH_ETHERTYPE", etherType: 0x0806 } };
const icmp: Match = { text: "ipprotocol icmp4", kept: { type: "MATCH_IP_PROTOCOL", ipProtocol: 1 } };
const icmp6: Match = { text: "ipprotocol icmp6", kept: { type: "MATCH_IP_PROTOCOL", ipProtocol: 58 } };
const tcp: Match = { text: "ipprotocol tcp", kept: { type: "MATCH_IP_PROTOCOL", ipProtocol: 6 } };
const udp: Match = { text: "ipprotocol udp", kept: { type: "MATCH_IP_PROTOCOL", ipProtocol: 17 } };
const toAll: Match = { text: "macdest ff:ff:ff:ff:ff:ff", kept: { type: "MATCH_MAC_DEST", mac: "ff:ff:ff:ff:ff:ff" } };
const syn: Match = { text: "chr tcp_syn", kept: { type: "MATCH_CHARACTERISTICS", mask: "0000000000000002" } };
const ack: Match = { text: "chr tcp_ack", kept: { type: "MATCH_CHARACTERISTICS", mask: "0000000000000010" } };
const isIPv6 = (address: string): boolean => familyOf(address) === "ipv6";
const to = (address: string): Match => ({
  text: `ipdest ${hostCidr(address)}`,
  kept: { type: isIPv6(address) ? "MATCH_IPV6_DEST" : "MATCH_IPV4_DEST", ip: hostCidr(address) },
});
const at = (port: number): Match => ({
  text: `dport ${port}`,
  kept: { type: "MATCH_IP_DEST_PORT_RANGE", start: port, end: port },
});
const not = ({ text, kept }: Match): Match => ({ text: `not ${text}`, kept, not: true });

/** Only the overlay's own family, with the way it finds neighbours (ARP, or ICMPv6); pings, from whoever is in the network. */
const beginning = (sites: readonly ReachedSite[]): readonly FlowRule[] =>
  sites.some(({ addresses }) => Object.values(addresses).some(isIPv6))
    ? [
        { action: "drop", matches: [not(ipv6)] },
        { action: "accept", matches: [icmp6] },
      ]
    : [
        { action: "drop", matches: [not(ipv4), not(arp)] },
        { action: "accept", matches: [arp] },
        { action: "accept", matches: [icmp] },
      ];

/** Rules know no connections: none is begun but those above, and what belongs to one passes. */
const end: readonly FlowRule[] = [
  { action: "drop", matches: [syn, not(ack)] },
  { action: "accept", matches: [tcp] },
  { action: "drop", matches: [] },
];

/** Ports that sites offer one another, each with what is behind it. */
function offered(sites: readonly ReachedSite[], reach: readonly OverlayReach[]) {
  return reach.flatMap(({ at: site, port, service }) => {
    const addresses = Object.values(sites.find((one) => one.site === site)?.addresses ?? {});
    const rules = addresses.map((address): FlowRule => ({ action: "accept", matches: [tcp, to(address), at(port)] }));
    return rules.length === 0 ? [] : [{ about: `${service} of ${site}`, rules }];
  });
}

type Asked = Pick<NonNullable<ZerotierSettings["controller"]>, "broadcasts" | "bridged">;

const askedFor = ({ broadcasts = [], bridged = [] }: Asked): readonly FlowRule[] =>
  [
    ...broadcasts.map((port) => [udp, toAll, at(port)]),
    ...bridged.flatMap(({ address, ports }) => ports.map((port) => [tcp, to(address), at(port)])),
  ].map((matches) => ({ action: "accept", matches }));

const textOf = ({ action, matches }: FlowRule): string =>
  matches.length === 0 ? `${action};` : `${action} ${matches.map(({ text }) => text).join(" and ")};`;

/** Flow rules of a ZeroTier network, as its rules editor reads them: ports that sites offer one another, and nothing else. https://docs.zerotier.com/rules */
export function zerotierRules(
  sites: readonly ReachedSite[],
  reach: readonly OverlayReach[],
  asked: Asked = {},
): string {
  const groups = offered(sites, reach).flatMap(({ about, rules }) => [`# ${about}`, ...rules.map(textOf)]);
  return `${[...[...beginning(sites), ...askedFor(asked)].map(textOf), ...groups, ...end.map(textOf)].join("\n")}\n`;
}

/** The same as a controller keeps them: each condition is an entry, and the action ends them. */
export function controllerRules(
  sites: readonly ReachedSite[],
  reach: readonly OverlayReach[],
  asked: Asked = {},
): readonly object[] {
  const all = [...beginning(sites), ...askedFor(asked), ...offered(sites, reach).flatMap(({ rules }) => rules), ...end];
  return all.flatMap(({ action, matches }) => [
    ...matches.map(({ kept, not: negated = false }) => ({ ...kept, not: negated, or: false })),
    { type: `ACTION_${action.toUpperCase()}` },
  ]);
}
