import {
  capabilities,
  claimsOf,
  controlPlaneTaint,
  type AddressPool,
  type CapabilityName,
  type Claim,
  type ClaimableName,
  type Claimed,
  type GrantOf,
  type Grants,
  type Needs,
  type Node,
  type OfferOf,
  type Offers,
  type Service,
  type ServiceContext,
  type SiteFacts,
} from "@isthmus/core";

const file = "Pulumi.site-a.yaml";
const hosts = ["pve-a-1", "pve-a-2", "pve-a-3"] as const;

/** A homelab for tests: three servers (tainted) and three agents, a pair on each of three hypervisors. */
export function siteFacts(changes: Partial<SiteFacts> = {}): SiteFacts {
  const servers = hosts.map((host, index) => node("server", host, index + 1));
  const agents = hosts.map((host, index) => node("agent", host, index + 1));
  return {
    name: "site-a",
    domain: "site-a.home.arpa",
    topology: { name: "site-a", hosts: [...hosts], nodes: [...servers, ...agents] },
    networks: [{ name: "apps", cidr: "10.0.20.0/24", nodes: [...servers, ...agents].map(({ name }) => name) }],
    pools: {
      public: pool("public", "10.0.20.200", "10.0.20.209"),
      private: pool("private", "10.0.20.210", "10.0.20.219"),
    },
    kubernetes: {
      version: "v1.36.2+k3s1",
      podCidr: "10.42.0.0/16",
      serviceCidr: "10.43.0.0/16",
      flannel: "vxlan",
      localStorage: false,
      snapshots: { pauseMinutes: 360, oldestMinutes: 780, stored: true },
    },
    peers: [
      { name: "site-b", domain: "site-b.home.arpa", nodes: [{ name: "k3s-b-server-1", address: "10.147.17.111" }] },
    ],
    alerts: [],
    scrapes: [],
    dashboards: [],
    namespaces: ["kube-system", "vault"],
    ...changes,
  };
}

/** What each capability says of itself when nothing else is asked for: enough for any service to be rendered. */
export const usualOffers = Object.fromEntries(capabilities.map(({ name, example }) => [name, example.offer])) as {
  readonly [Name in CapabilityName]: OfferOf<Name>;
};

/** As providers of ours grant it, where a service's own values follow from what it claims. */
const usualGrants: Grants = {
  loadBalancer: ({ ask: { address = "" } }) => ({
    annotations: { "metallb.io/loadBalancerIPs": address },
    addresses: [address],
  }),
};

/** Offers and grants as a service gets them: asking for what is not among them throws, as it does in a real plan. */
export function needsOf(offers: Offers, claims: readonly Claim[] = []): Needs {
  const find = <Name extends CapabilityName>(name: Name) => offers[name] as OfferOf<Name> | undefined;
  return {
    find,
    get(name) {
      const found = find(name);
      if (found === undefined) throw new Error(`the service asks for ${name} without requiring it`);
      return found;
    },
    granted<Name extends ClaimableName>(name: Name, id: string): GrantOf<Name> {
      const by = { instance: "app", namespace: "app" };
      const claim = claimsOf(
        name,
        claims.map((each): Claimed => ({ ...each, by })),
      ).find((each) => each.id === id);
      if (claim === undefined) throw new Error(`the service asks for what it did not claim: ${name} ${id}`);
      const example = capabilities.find((capability) => capability.name === name)?.example;
      const grant = usualGrants[name];
      return grant === undefined ? (example as unknown as { grant: GrantOf<Name> }).grant : grant(claim);
    },
  };
}

/** What a test says of a service instance; everything has a default. */
export interface ContextOptions {
  /** As they would stand in a stack file, read through the service's schema. */
  readonly args?: unknown;
  readonly instance?: string;
  readonly namespace?: string;
  readonly site?: SiteFacts;
  /** Offers that differ from {@link usualOffers}; `undefined` takes one away. */
  readonly offers?: { readonly [Name in CapabilityName]?: OfferOf<Name> | undefined };
  /** Texts of files that it reads. Default: none. */
  readonly files?: Readonly<Record<string, string>>;
  /** What others claim of it. Default: nothing. */
  readonly claimed?: readonly Claimed[];
}

/** A service instance as the plan would hand it to the service: only capabilities that it requires or wants are at hand. */
export function contextOf(service: Service, options: ContextOptions = {}): ServiceContext<unknown> {
  const instance = options.instance ?? service.name;
  const args = service.schema.parse(options.args ?? {});
  const own = {
    instance,
    namespace: options.namespace ?? instance,
    args,
    files: options.files ?? {},
    site: options.site ?? siteFacts(),
    from: `${file}#/services/${instance}` as const,
  };
  const claimed = options.claimed ?? [];
  const claims = [...(service.claims?.(own) ?? []), ...(service.passesOn?.(claimed) ?? [])];
  const asked = new Set<string>([
    ...service.requires(args),
    ...(service.wants?.(args) ?? []),
    ...claims.map(({ capability }) => capability),
  ]);
  const known = Object.entries({ ...usualOffers, ...options.offers }).filter(
    ([name, offer]) => offer !== undefined && asked.has(name),
  );
  return {
    ...own,
    needs: needsOf(Object.fromEntries(known), claims),
    claimed: (name) => claimsOf(name, claimed),
  };
}

function node(role: Node["role"], host: string, number: number): Node {
  const name = `k3s-a-${role}-${number}`;
  const last = (role === "server" ? 10 : 20) + number;
  return {
    name,
    site: "site-a",
    host,
    role,
    architecture: "amd64",
    address: `10.0.20.${last}`,
    overlayAddress: `10.147.17.${last}`,
    cpu: "4",
    memory: "8Gi",
    labels: {
      "kubernetes.io/hostname": name,
      "kubernetes.io/arch": "amd64",
      "topology.kubernetes.io/zone": host,
      "topology.kubernetes.io/region": "site-a",
    },
    taints: role === "server" ? [controlPlaneTaint] : [],
    from: `${file}#/nodes/${name}`,
  };
}

function pool(name: string, first: string, last: string): AddressPool {
  return { name, first, last, from: `${file}#/pools/${name}` };
}
