import {
  below,
  cidrRange,
  compareAddresses,
  contains,
  eitherKey,
  keyText,
  overlap,
  parseAddress,
  rangeBetween,
  unique,
  usableRange,
  type AddressRange,
  type Finding,
  type Node,
  type SourcePath,
} from "@isthmus/core";
import { overlayCidr } from "@isthmus/overlay";
import { fleetFile } from "../files.ts";
import type { Model, SiteModel } from "../load.ts";
import { isReusedIn } from "../reused-ranges.ts";
import { defineRule } from "../rules.ts";

export const addressOutsideNetworkRule = defineRule({
  id: "address-outside-network",
  severity: "high",
  summary: "Every address is in a network that is allowed for it.",
  fix: "Write an address in one of the networks that the finding names.",
  docs: "docs/reference/site.md#networks",
  needsWhole: ["networks", "overlay", "pools"],
});

const addressTwiceRule = defineRule({
  id: "address-twice",
  severity: "high",
  summary: "No address is used twice.",
  fix: "Change `address` at one of the two places.",
  docs: "docs/reference/site.md#nodes",
  needsWhole: [],
});

const poolOverlapRule = defineRule({
  id: "pool-overlap",
  severity: "high",
  summary: "Pools do not overlap.",
  fix: "Change one of the ranges in `pools`.",
  docs: "docs/reference/site.md#pools",
  needsWhole: [],
});

const poolRangeRule = defineRule({
  id: "pool-range",
  severity: "low",
  summary: "A pool's last address comes after its first.",
  fix: "Write the lower address first.",
  docs: "docs/reference/site.md#pools",
  needsWhole: [],
});

const twoVipsOnOneNetworkRule = defineRule({
  id: "two-vips-on-one-network",
  severity: "high",
  summary: "API addresses of two sites are not announced on one network.",
  fix: "Set `kubernetes.api.address` to an address on a network that only this site has.",
  docs: "docs/reference/site.md#kubernetes",
  needsWhole: [],
});

/** An address, or a range of them, that something holds. */
export interface Held {
  readonly what: string;
  readonly range: AddressRange;
  readonly text: string;
  readonly at: SourcePath;
}

/** Every address is in its network and used once; pools do not overlap; each VIP has a network of its own. */
export function checkAddresses(model: Model): Finding[] {
  const held = [
    ...model.sites.flatMap((site) => heldBySite(site)),
    ...givenByController(model),
    ...heldByWitness(model),
  ];
  return [
    ...model.sites.flatMap((site) => outsideNetworks(site, model)),
    ...clashes(held, isReusedIn(model)),
    ...twoVipsOnOneNetwork(model),
  ];
}

/** Something that holds one address. */
export function holds(what: string, address: string, at: SourcePath): Held {
  const one = parseAddress(address);
  return { what, range: { first: one, last: one }, text: address, at };
}

export type Pool = SiteModel["pools"][string];
export const poolText = ({ first, last }: Pool): string => `${first}-${last}`;

/** Everything at a site that has an address, or a range of them. */
export function heldBySite(site: SiteModel): Held[] {
  const gateways = Object.entries(site.networks).flatMap(([name, { gateway }]) =>
    gateway === undefined
      ? []
      : [holds(`the gateway of ${name} at ${site.name}`, gateway, below(site.from, "networks", name, "gateway"))],
  );
  const nodes = site.nodes.flatMap(({ name, address, alsoIn = [], overlayAddress, from }) => [
    holds(name, address, below(from, "address")),
    ...alsoIn.flatMap((one, index) =>
      one.address === undefined
        ? []
        : [holds(`${name} in ${one.network}`, one.address, below(from, "alsoIn", `${index}`, "address"))],
    ),
    // Where routers join the sites, both are one.
    ...(overlayAddress === undefined || overlayAddress === address
      ? []
      : [holds(`${name} on the overlay`, overlayAddress, below(from, "overlay"))]),
  ]);
  const hosts = Object.entries(site.hosts).map(([name, host]) =>
    holds(`host ${name}`, host.address, below(site.from, "hosts", name, "address")),
  );
  const pools = Object.entries(site.pools).map(([name, pool]) => ({
    what: `pool ${name} of ${site.name}`,
    range: rangeBetween(pool),
    text: poolText(pool),
    at: below(site.from, "pools", name),
  }));
  return [...gateways, ...hosts, ...nodes, ...apiVip(site), ...pools];
}

/** Addresses that the overlay's controller gives to others than nodes. */
function givenByController({ fleet: { overlay } }: Model): Held[] {
  const { autoAssign: range, bridged = [] } = (overlay?.provider === "zerotier" ? overlay.controller : undefined) ?? {};
  const at = (...keys: readonly string[]): SourcePath => below(`${fleetFile}#/overlay/controller`, ...keys);
  const behind = bridged.map(({ node, address }, index) =>
    holds(`what ${node} bridges`, address, at("bridged", `${index}`, "address")),
  );
  if (range === undefined) return behind;
  return [
    { what: "others on the overlay", range: rangeBetween(range), text: poolText(range), at: at("autoAssign") },
    ...behind,
  ];
}

const heldByWitness = ({ fleet: { witness } }: Model): Held[] =>
  witness === undefined ? [] : [holds("the witness", witness.overlay, `${fleetFile}#/witness/overlay`)];

function apiVip(site: SiteModel): Held[] {
  const { api } = site.kubernetes;
  if (api.kind !== "kube-vip") return [];
  return [holds(`the API address of ${site.name}`, api.address, below(site.from, "kubernetes", "api", "address"))];
}

const fileOf = ({ at }: Held): string | undefined => at.split("#")[0];

/** Findings for entries of `held` that share an address, reported at the later one. One that is reused may be held once at each site. */
export function clashes(held: readonly Held[], isReused: (address: string) => boolean = () => false): Finding[] {
  const inOrder = held
    .map((one, place) => ({ ...one, place }))
    .sort((a, b) => compareAddresses(a.range.first, b.range.first) || a.place - b.place);
  return inOrder.flatMap((a, index) => {
    const findings: Finding[] = [];
    for (const b of inOrder.slice(index + 1)) {
      if (compareAddresses(b.range.first, a.range.last) > 0) break;
      if (fileOf(a) !== fileOf(b) && isReused(b.range.first.toString())) continue;
      if (overlap(a.range, b.range))
        findings.push(clash(...(a.place < b.place ? ([a, b] as const) : ([b, a] as const))));
    }
    return findings;
  });
}

function clash(first: Held, second: Held): Finding {
  const pools = [first, second].every(({ range }) => compareAddresses(range.first, range.last) !== 0);
  return {
    rule: (pools ? poolOverlapRule : addressTwiceRule).id,
    at: second.at,
    problem: `"${second.text}" (${second.what}) is also held by ${first.what} ("${first.text}")`,
    fix: `change ${eitherKey(second.at, first.at)}: ${pools ? "pools share no addresses" : "an address can be used only once"}`,
  };
}

function outsideNetworks(site: SiteModel, { fleet }: Model): Finding[] {
  const lans = Object.values(site.networks).map(({ cidr }) => cidr);
  const usable = lans.map(usableRange);
  const overlay = overlayCidr(fleet.overlay);
  const place = (text: string, at: SourcePath): Finding[] =>
    usable.some((range) => contains(range, text)) ? [] : [outside(text, at, lans)];
  return [
    ...site.nodes.flatMap((node) => [
      ...(node.network === undefined ? [outside(node.address, below(node.from, "address"), lans)] : []),
      ...inFurtherNetworks(node, site),
    ]),
    ...Object.entries(site.hosts).flatMap(([name, host]) =>
      place(host.address, below(site.from, "hosts", name, "address")),
    ),
    ...apiVip(site).flatMap(({ text, at }) => place(text, at)),
    ...Object.entries(site.pools).flatMap(([name, pool]) =>
      poolPlace(pool, below(site.from, "pools", name), overlay === undefined ? lans : [...lans, overlay]),
    ),
  ];
}

function inFurtherNetworks({ alsoIn = [], from }: Node, { networks }: SiteModel): Finding[] {
  return alsoIn.flatMap(({ network, address }, index) => {
    // An unknown network has a finding of its own.
    const cidr = Object.hasOwn(networks, network) ? networks[network]?.cidr : undefined;
    if (address === undefined || cidr === undefined || contains(usableRange(cidr), address)) return [];
    return [outside(address, below(from, "alsoIn", `${index}`, "address"), [cidr])];
  });
}

export function outside(text: string, at: SourcePath, networks: readonly string[]): Finding {
  const wanted = text.includes("-") ? "a range" : "an address";
  const fix =
    networks.length === 0
      ? `add the network that it is in to \`networks\``
      : `set ${keyText(at)} to ${wanted} in ${networks.join(" or ")}`;
  return {
    rule: addressOutsideNetworkRule.id,
    at,
    problem: `"${text}" is in none of the networks that it may be in`,
    fix,
  };
}

export function poolPlace(pool: Pool, at: SourcePath, networks: readonly string[]): Finding[] {
  const { first, last } = rangeBetween(pool);
  if (compareAddresses(first, last) > 0) {
    const fix = `write \`${pool.last}-${pool.first}\`: the lower address comes first`;
    return [{ rule: poolRangeRule.id, at, problem: `"${poolText(pool)}" ends before it begins`, fix }];
  }
  const inside = networks.some((cidr) => {
    const network = usableRange(cidr);
    return contains(network, pool.first) && contains(network, pool.last);
  });
  return inside ? [] : [outside(poolText(pool), at, networks)];
}

/** A VIP answers by ARP: two clusters on one network would answer for one another's machines. */
function twoVipsOnOneNetwork(model: Model): Finding[] {
  const { fleet, sites } = model;
  const isReused = isReusedIn(model);
  const overlay = overlayCidr(fleet.overlay);
  const networks = [
    ...sites.flatMap((site) => Object.values(site.networks).map((network) => network.cidr)),
    ...(overlay === undefined ? [] : [overlay]),
  ];
  const vips = sites.flatMap(apiVip).filter(({ text }) => !isReused(text));
  return vips.flatMap((vip, index) => {
    const others = vips.slice(0, index);
    const shared = unique(networks).filter((cidr) => contains(cidrRange(cidr), vip.text));
    const met = shared
      .map((cidr) => ({ cidr, other: others.find(({ text }) => contains(cidrRange(cidr), text)) }))
      .find(({ other }) => other !== undefined);
    if (met?.other === undefined) return [];
    return [
      {
        rule: twoVipsOnOneNetworkRule.id,
        at: vip.at,
        problem: `"${vip.text}" (${vip.what}) is on ${met.cidr}, where ${met.other.what} is announced by ARP too`,
        fix: `set ${keyText(vip.at)} to an address on a network that only this site has`,
      },
    ];
  });
}
