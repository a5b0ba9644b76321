import { claimsOf, getAt, unique, type Node, type Opening, type Origin } from "@isthmus/core";
import {
  managedFrom,
  noRules,
  rulesText,
  type Addresses,
  type FirewallPlan,
  type NodeFirewall,
} from "@isthmus/firewall";
import { openingsOf } from "@isthmus/k3s";
import { overlayCidr, providerOf } from "@isthmus/overlay";
import type { Fleet } from "../../config/fleet-schema.ts";
import type { SiteModel } from "../../config/load.ts";
import { installedCniOf } from "../cni.ts";
import { eitherProtocol, onHosts } from "../host-ports.ts";
import type { ServicePlan } from "../service-plans.ts";

type GuardedSite = Pick<SiteModel, "name" | "nodes" | "networks" | "kubernetes" | "firewall" | "prepare">;

export interface Guarded {
  readonly site: GuardedSite;
  readonly services: readonly ServicePlan[];
  readonly fleet: Pick<Fleet, "overlay">;
  readonly sites: readonly Pick<SiteModel, "name" | "networks">[];
}

/** Who reaches the nodes of a site: what listens there is what k3s and the services say. Absent where the stack file does not ask for it. */
export function planFirewall(guarded: Guarded): FirewallPlan | undefined {
  const { site, services } = guarded;
  if (site.firewall === undefined) return undefined;
  const inOrder = [...site.nodes].sort((a, b) => Number(b.role === "server") - Number(a.role === "server"));
  const addresses = addressesOf(guarded);
  const { clusterCidr, serviceCidr } = site.kubernetes;
  const inside = isOfUnknownCni(guarded) ? [] : [clusterCidr, serviceCidr];
  const forwards = services.flatMap(forwardedPorts);
  const planned = inOrder.map((node) => {
    const firewall: NodeFirewall = { ...nodeFirewall(node, guarded), forwards };
    return { ...firewall, rules: site.firewall === false ? noRules : rulesText(firewall, { addresses, inside }) };
  });
  const over = overlayAddresses(site);
  return { addresses, inside, nodes: planned, ...(over === undefined ? {} : { over }) };
}

/** Whether nobody says what the site's CNI sends from node to node. */
function isOfUnknownCni({ site, services }: Pick<Guarded, "site" | "services">): boolean {
  const cni = installedCniOf(services);
  return cni === undefined ? site.kubernetes.flannel === "none" : cni.offer.ports === undefined;
}

/** People of the home, and whatever of the cluster asks by the same way. */
const everyone = ["nodes", "pods", "site", "overlay", "elsewhere"] as const satisfies readonly Origin[];

const ntp: Opening = { port: 123, protocol: "udp", from: ["nodes", "site"] };

/** What listens on a node, whether it has a firewall or not. */
export function nodeFirewall(node: Node, { site, services, fleet }: Guarded): Omit<NodeFirewall, "forwards"> {
  const here = services.flatMap(onHosts).filter(({ runsOn }) => runsOn(node));
  const overlay = providerOf(fleet.overlay)?.port;
  const cni = installedCniOf(services);
  return {
    node: node.name,
    trusts: isOfUnknownCni({ site, services }) ? ["nodes"] : [],
    listens: [
      { port: node.machine?.port ?? 22, protocol: "tcp", from: ["management"] },
      ...openingsOf(node.role, cni === undefined ? site.kubernetes : { ...site.kubernetes, flannel: "none" }),
      ...(cni?.offer.ports ?? []).map((port) => ({ ...port, from: ["nodes"] as const })),
      ...(overlay === undefined ? [] : [{ port: overlay, protocol: "udp", from: ["anybody"] } as const]),
      ...(site.prepare?.serveTime.includes(node.name) === true ? [ntp] : []),
      ...here.flatMap(({ ports, ofPeople }) =>
        ports.flatMap((port) => eitherProtocol(port, ofPeople ? everyone : ["nodes", "pods"])),
      ),
      ...(site.firewall === undefined || site.firewall === false ? [] : site.firewall.open.map(openedByHand)),
    ],
    searches: here.some(({ ofPeople }) => ofPeople),
  };
}

function openedByHand(written: string): Opening {
  const [port, protocol] = written.split("/");
  return { port: Number(port), protocol: protocol === "udp" ? "udp" : "tcp", from: everyone };
}

/** Ports of nodes that lead to a service: claimed ones for the network that they are claimed on, and those that a manifest asks for. */
function forwardedPorts({ claims, objects }: ServicePlan): readonly Opening[] {
  const claimed = claimsOf("nodePort", claims).map(({ ask }) => ask);
  const written = objects.flatMap(({ manifest }) => {
    if (manifest.kind !== "Service" || getAt(manifest, "spec.type") !== "NodePort") return [];
    const ports = (getAt(manifest, "spec.ports") ?? []) as readonly { readonly nodePort?: number }[];
    return ports.flatMap(({ nodePort }) => nodePort ?? []);
  });
  const known = new Set(claimed.map(({ port }) => port));
  return [
    ...claimed.flatMap(({ port, network }) =>
      eitherProtocol(port, network === "overlay" ? ["pods", "overlay"] : ["nodes", "pods", "site", "elsewhere"]),
    ),
    ...unique(written)
      .filter((port) => !known.has(port))
      .flatMap((port) => eitherProtocol(port, everyone)),
  ];
}

function addressesOf({ site, fleet, sites }: Guarded): Addresses {
  const own = (nodes: readonly Node[]): string[] =>
    nodes.flatMap(({ address, overlayAddress, alsoIn = [] }) =>
      [address, overlayAddress, ...alsoIn.map((one) => one.address)].filter((one) => one !== undefined),
    );
  const networksOf = ({ networks }: Pick<SiteModel, "networks">): string[] =>
    Object.values(networks).map(({ cidr }) => cidr);
  const elsewhere = sites.filter(({ name }) => name !== site.name).flatMap(networksOf);
  // Routers have no network of their own: they join those of the sites.
  const overlay = fleet.overlay?.provider === "routed" ? elsewhere : [overlayCidr(fleet.overlay) ?? []].flat();
  return {
    nodes: own(site.nodes),
    servers: own(site.nodes.filter(({ role }) => role === "server")),
    pods: [site.kubernetes.clusterCidr],
    site: networksOf(site),
    overlay,
    elsewhere,
    management: unique(
      managedFrom(site.firewall).flatMap((place) => {
        if (place === "site") return [...networksOf(site), ...overlay];
        return place === "overlay" ? overlay : [place];
      }),
    ),
  };
}

/** Where the site's own networks may not administer it, nodes are reached by their addresses on the overlay. */
function overlayAddresses({ firewall, nodes }: GuardedSite): FirewallPlan["over"] {
  const from = managedFrom(firewall);
  if (from.includes("site") || !from.includes("overlay")) return undefined;
  return Object.fromEntries(
    nodes.flatMap(({ name, overlayAddress }) => (overlayAddress === undefined ? [] : [[name, overlayAddress]])),
  );
}
