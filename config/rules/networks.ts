import {
  below,
  canonicalCidr,
  cidrRange,
  compareAddresses,
  contains,
  eitherKey,
  keyText,
  overlap,
  parseAddress,
  usableRange,
  type Finding,
  type SourcePath,
} from "@isthmus/core";
import { overlayCidr } from "@isthmus/overlay";
import { fleetFile } from "../files.ts";
import type { Model, SiteModel } from "../load.ts";
import { mayReuseRanges } from "../reused-ranges.ts";
import { defineRule } from "../rules.ts";
import { addressOutsideNetworkRule } from "./addresses.ts";

const cidrHostBitsRule = defineRule({
  id: "cidr-host-bits",
  severity: "low",
  summary: "A network is written with its first address.",
  fix: "Write the network that the finding names.",
  docs: "docs/reference/site.md#networks",
  needsWhole: [],
});

const cidrOverlapRule = defineRule({
  id: "cidr-overlap",
  severity: "high",
  summary: "Networks that are routed to each other do not overlap.",
  fix: "Change one of the two networks.",
  docs: "docs/reference/site.md#networks",
  needsWhole: [],
});

const vlanTwiceRule = defineRule({
  id: "vlan-twice",
  severity: "high",
  summary: "Networks of a site have a VLAN each.",
  fix: "Change `vlan` of one of the networks.",
  docs: "docs/guide/router.md#networks",
  needsWhole: [],
});

interface NamedCidr {
  readonly what: string;
  readonly cidr: string;
  readonly at: SourcePath;
  /** Absent: it is routed to every site. */
  readonly site?: string;
  /** Networks of two sites may overlap if both are inside a cluster, or both are local. */
  readonly kind?: "cluster" | "local";
}

/** Networks are written with their first address, do not overlap, and contain their gateway. */
export function checkNetworks(model: Model): Finding[] {
  const all = [...fleetNetworks(model), ...model.sites.flatMap(clusterNetworks)];
  return [
    ...all.flatMap(hostBits),
    ...overlaps(all),
    ...model.sites.flatMap(gateways),
    ...model.sites.flatMap(vlansTwice),
  ];
}

/** Networks that machines are in: local to their site where an overlay joins the sites and no node routes them into it. */
function fleetNetworks({ fleet, sites }: Model): NamedCidr[] {
  const lans = sites.flatMap((site) =>
    Object.entries(site.networks).map(([name, network]) => ({
      what: `network ${name} of ${site.name}`,
      cidr: network.cidr,
      at: below(site.from, "networks", name, "cidr"),
      ...(mayReuseRanges({ fleet }) && !isRouted(name, site) ? ({ site: site.name, kind: "local" } as const) : {}),
    })),
  );
  const overlay = overlayCidr(fleet.overlay);
  if (overlay === undefined) return lans;
  const at: SourcePath = `${fleetFile}#/overlay/cidr`;
  return [{ what: "the overlay", cidr: overlay, at }, ...lans];
}

const isRouted = (network: string, { nodes }: SiteModel): boolean =>
  nodes.some(({ subnetRoutes = [] }) => subnetRoutes.includes(network));

/** Networks inside a cluster: they must differ from what its machines can reach, not from another site's clusters. */
function clusterNetworks(site: SiteModel): NamedCidr[] {
  const { clusterCidr, serviceCidr } = site.kubernetes;
  const at = (key: string): SourcePath => below(site.from, "kubernetes", key);
  return [
    {
      what: `the pod network of ${site.name}`,
      cidr: clusterCidr,
      at: at("clusterCidr"),
      site: site.name,
      kind: "cluster",
    },
    {
      what: `the service network of ${site.name}`,
      cidr: serviceCidr,
      at: at("serviceCidr"),
      site: site.name,
      kind: "cluster",
    },
  ];
}

function hostBits({ what, cidr, at }: NamedCidr): Finding[] {
  const [address = ""] = cidr.split("/");
  if (compareAddresses(parseAddress(address), cidrRange(cidr).first) === 0) return [];
  const problem = `"${cidr}" (${what}) has host bits set`;
  return [{ rule: cidrHostBitsRule.id, at, problem, fix: `did you mean \`${canonicalCidr(cidr)}\`?` }];
}

function overlaps(networks: readonly NamedCidr[]): Finding[] {
  return networks.flatMap((a, index) =>
    networks.slice(index + 1).flatMap((b) => {
      const compared = a.site === b.site || a.kind !== b.kind;
      if (!compared || !overlap(cidrRange(a.cidr), cidrRange(b.cidr))) return [];
      const problem = `"${b.cidr}" (${b.what}) overlaps "${a.cidr}" (${a.what})`;
      const fix = `change ${eitherKey(b.at, a.at)}`;
      return [{ rule: cidrOverlapRule.id, at: b.at, problem, fix }];
    }),
  );
}

function gateways(site: SiteModel): Finding[] {
  return Object.entries(site.networks).flatMap(([name, { cidr, gateway }]) => {
    if (gateway === undefined || contains(usableRange(cidr), gateway)) return [];
    return [
      {
        rule: addressOutsideNetworkRule.id,
        at: below(site.from, "networks", name, "gateway"),
        problem: `the gateway "${gateway}" is not in ${cidr}`,
        fix: `set ${keyText(below(site.from, "networks", name, "gateway"))} to the router's address in ${cidr}`,
      },
    ];
  });
}

/** On one bridge a tag is one network, for the router and for switches. VMs in both are told of by themselves. */
function vlansTwice({ networks, proxmox, nodes, from }: SiteModel): Finding[] {
  const withVms = new Set(
    nodes.flatMap(({ vm, network, alsoIn = [] }) =>
      vm === undefined ? [] : [network, ...alsoIn.map((one) => one.network)],
    ),
  );
  const tagged = Object.entries(networks)
    .filter(([, { vlan }]) => vlan !== undefined)
    .map(([name, { vlan, bridge = proxmox?.bridge }]) => ({ name, vlan, bridge }));
  return tagged.flatMap(({ name, vlan, bridge }, index) => {
    const other = tagged.slice(0, index).find((one) => one.vlan === vlan && one.bridge === bridge);
    if (other === undefined || (withVms.has(name) && withVms.has(other.name))) return [];
    const at = below(from, "networks", name, "vlan");
    const fix = `change ${eitherKey(at, below(from, "networks", other.name, "vlan"))}`;
    return [
      { rule: vlanTwiceRule.id, at, problem: `VLAN ${vlan ?? ""} of ${name} is also that of ${other.name}`, fix },
    ];
  });
}
