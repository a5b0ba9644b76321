import { claimsOf, getAt, unique } from "@isthmus/core";
import type { ServicePlan } from "../service-plans.ts";
import { endsOf, type Reach } from "./ends.ts";
import { nodesOf, otherSites, people, type RoutedSite } from "./routed-site.ts";

/** Of every ingress: names are served at the second, and the first leads there. */
export const webPorts = [80, 443] as const;

/** Who reaches services at addresses and ports of their own. */
export const serviceReach = (routed: RoutedSite): readonly Reach[] => [
  ...routed.services.flatMap((service) => [
    ...ingress(service, routed),
    ...balanced(service, routed),
    ...onNodes(service, routed),
  ]),
  ...acrossSites(routed),
];

const servedAt = ({ offers }: ServicePlan): readonly string[] =>
  (["ingress/public", "ingress/private"] as const).flatMap((name) =>
    offers[name]?.overlayPort === undefined ? (offers[name]?.addresses ?? []) : [],
  );

function ingress(service: ServicePlan, routed: RoutedSite): Reach[] {
  const to = endsOf(service.instance, servedAt(service), routed.segments);
  return [{ what: "web", from: people(routed), to, protocol: "tcp", ports: webPorts.map(String) }];
}

/** At an address of its own; where the load balancer has none to give, at those of the nodes. */
function balanced(service: ServicePlan, routed: RoutedSite): Reach[] {
  const provider = routed.services.find(({ instance }) => instance === service.providers.loadBalancer);
  const shared = provider?.service === "servicelb" ? routed.site.nodes.map(({ address }) => address) : [];
  return claimsOf("loadBalancer", service.claims).flatMap(({ ask: { address, srv = {} } }): Reach[] => {
    const addresses = (address === undefined ? shared : [address]).filter((one) => !servedAt(service).includes(one));
    const to = endsOf(service.instance, addresses, routed.segments);
    const ports = [
      ...Object.entries(srv).map(([name, port]) => ({ port, protocol: protocolOf(name) })),
      ...writtenPorts(service, address),
    ];
    const reach = { what: service.instance, from: people(routed), to };
    // Behind an address of the load balancer is nothing but the ports of its Service: where nobody names them, all may be asked for.
    if (ports.length === 0) return address === undefined ? [] : [{ ...reach, protocol: "tcp/udp", ports: [] }];
    return (["tcp", "udp"] as const)
      .map((protocol) => ({ ...reach, protocol, ports: portsOf(ports.filter((one) => one.protocol === protocol)) }))
      .filter((one) => one.ports.length > 0);
  });
}

interface ServicePort {
  readonly port: number;
  readonly protocol: "tcp" | "udp";
}

const portsOf = (ports: readonly ServicePort[]): readonly string[] =>
  unique(ports.map(({ port }) => port))
    .sort((a, b) => a - b)
    .map(String);

/** Of a name such as `_minecraft._tcp`. */
const protocolOf = (srv: string): "tcp" | "udp" => (srv.endsWith("._udp") ? "udp" : "tcp");

/** Those of a person's own Services that ask for the address. */
const writtenPorts = ({ objects }: ServicePlan, address: string | undefined): readonly ServicePort[] =>
  objects.flatMap(({ manifest }) => {
    if (manifest.kind !== "Service" || getAt(manifest, "spec.type") !== "LoadBalancer") return [];
    if (manifest.metadata.annotations?.["metallb.io/loadBalancerIPs"] !== address) return [];
    const ports = (getAt(manifest, "spec.ports") ?? []) as readonly {
      readonly port: number;
      readonly protocol?: string;
    }[];
    return ports.map(({ port, protocol }) => ({ port, protocol: protocol === "UDP" ? "udp" : "tcp" }));
  });

const onNodes = ({ instance, claims }: ServicePlan, routed: RoutedSite): readonly Reach[] =>
  claimsOf("nodePort", claims)
    .filter(({ ask }) => ask.network === "site")
    .map(({ ask: { port, srv } }) => ({
      ...{ what: instance, protocol: srv === undefined ? "tcp/udp" : protocolOf(srv), ports: [String(port)] },
      from: people(routed),
      to: nodesOf(routed),
    }));

/** Where routers join the sites, what they offer one another comes by here. Any other overlay passes through routers unseen. */
function acrossSites(routed: RoutedSite): Reach[] {
  const offered = (services: readonly ServicePlan[]): string[] =>
    services.flatMap(({ claims }) =>
      claimsOf("nodePort", claims).flatMap(({ ask }) => (ask.network === "overlay" ? [String(ask.port)] : [])),
    );
  const link = { what: "other sites", protocol: "tcp/udp" } as const;
  const here = offered(routed.services);
  return [
    ...(here.length === 0 ? [] : [{ ...link, from: otherSites(routed), to: nodesOf(routed), ports: here }]),
    ...routed.joined.flatMap(({ site, services }): Reach[] => {
      const there = offered(services);
      if (there.length === 0) return [];
      const addresses = site.nodes.map(({ address }) => address);
      return [{ ...link, from: nodesOf(routed), to: [{ who: `${site.name}-nodes`, addresses }], ports: there }];
    }),
  ];
}
