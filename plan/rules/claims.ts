import {
  claimsOf,
  contains,
  eitherKey,
  hostsOfRoute,
  keyText,
  nodeHostName,
  nodePorts,
  rangeBetween,
  type Finding,
  type SiteFacts,
  type SourcePath,
  unknownPoolRule,
} from "@isthmus/core";
import { oneOf } from "../../config/findings.ts";
import type { Fleet } from "../../config/fleet-schema.ts";
import { clashes, holds } from "../../config/rules/addresses.ts";
import type { ServicePlan } from "../service-plans.ts";
import { isShared } from "../shared-names.ts";
import { defineRule } from "../rules.ts";

const portTwiceRule = defineRule({
  id: "port-twice",
  severity: "high",
  summary: "No two services of a site use the same port.",
  fix: "Set `reach.port` of one of them to another port.",
  docs: "docs/guide/reach-between-sites.md#reach-between-sites",
});

const addressOutsidePoolRule = defineRule({
  id: "address-outside-pool",
  severity: "high",
  summary: "An address that a service asks for is in its pool.",
  fix: "Set `address` to one of the pool.",
  docs: "docs/reference/site.md#pools",
  needsWhole: ["networks", "overlay", "pools"],
});

const hostNameTwiceRule = defineRule({
  id: "host-name-twice",
  severity: "high",
  summary: "A DNS name leads to one place only.",
  fix: "Change one of the two names, `hostName` for example.",
  docs: "docs/guide/reach-between-sites.md#names",
  needsWhole: [],
});

export interface PlannedSite {
  readonly facts: SiteFacts;
  readonly services: readonly ServicePlan[];
}

/** Addresses of services are in their pool, and unique in the fleet; so are names of routes, addresses and machines. */
export function checkClaims(
  sites: readonly PlannedSite[],
  shared?: Fleet["names"],
  isReused?: (address: string) => boolean,
): Finding[] {
  const held = sites.flatMap(({ facts, services }) =>
    services.flatMap((plan) =>
      claimsOf("loadBalancer", plan.claims).flatMap(({ id, ask: { address }, from }) =>
        address === undefined ? [] : [holds(`${id} at ${facts.name}`, address, from)],
      ),
    ),
  );
  return [
    ...sites.flatMap(outsidePools),
    ...clashes(held, isReused),
    ...sites.flatMap(portsTwice),
    ...namesTwice(sites, shared),
  ];
}

/** A NodePort is one of the whole cluster, whatever the network on which it is meant. */
function portsTwice({ facts, services }: PlannedSite): Finding[] {
  const claims = services.flatMap((plan) => claimsOf("nodePort", plan.claims));
  const taken = new Set(claims.map(({ ask }) => ask.port));
  return claims.flatMap((claim, index) => {
    const first = claims.slice(0, index).find(({ ask }) => ask.port === claim.ask.port);
    if (first === undefined) return [];
    const problem = `"${claim.ask.port}" (${claim.id} at ${facts.name}) is also the port of ${first.id}`;
    const fix = `set ${keyText(claim.from)} to \`${freePort(taken)}\`, or to another port that is free`;
    return [{ rule: portTwiceRule.id, at: claim.from, problem, fix }];
  });
}

function freePort(taken: ReadonlySet<number>): number {
  let port: number = nodePorts.first + 10;
  while (taken.has(port)) port = port === nodePorts.last ? nodePorts.first : port + 1;
  return port;
}

function outsidePools({ facts, services }: PlannedSite): Finding[] {
  return services.flatMap((plan) =>
    claimsOf("loadBalancer", plan.claims).flatMap(({ id, ask, from }): Finding[] => {
      if (ask.pool === undefined || ask.address === undefined) return [];
      const pool = Object.hasOwn(facts.pools, ask.pool) ? facts.pools[ask.pool] : undefined;
      if (pool === undefined) {
        const fix = oneOf(ask.pool, Object.keys(facts.pools)) ?? "add it to `pools`";
        const at = besides(from, "pool");
        return [{ rule: unknownPoolRule.id, at, problem: `"${ask.pool}" is not a pool of ${facts.name}`, fix }];
      }
      if (contains(rangeBetween(pool), ask.address)) return [];
      const problem = `"${ask.address}" (${id}) is not in pool ${pool.name}`;
      return [
        {
          rule: addressOutsidePoolRule.id,
          at: from,
          problem,
          fix: `set ${keyText(from)} to an address from ${pool.first} to ${pool.last}`,
        },
      ];
    }),
  );
}

interface NamedHost {
  readonly site: string;
  readonly host: string;
  readonly what: string;
  readonly from: SourcePath;
}

/** A name that leads to two places is answered with either of them, unless the fleet says to which site it leads. */
function namesTwice(sites: readonly PlannedSite[], shared: Fleet["names"]): Finding[] {
  const names = sites.flatMap((site) => namesAt(site).map((named): NamedHost => ({ ...named, site: site.facts.name })));
  return names.flatMap(({ site, host, what, from }, index) => {
    const first = names
      .slice(0, index)
      .find((other) => other.host === host && (other.site === site || !isShared(host, shared)));
    if (first === undefined) return [];
    const problem = `"${host}" (${what}) is also the name of ${first.what}`;
    const orSay = first.site === site ? "" : ", or say in `names` of Pulumi.yaml which site it follows";
    const fix = `change ${eitherKey(from, first.from)}${orSay}`;
    return [{ rule: hostNameTwiceRule.id, at: from, problem, fix }];
  });
}

function namesAt({ facts, services }: PlannedSite): Omit<NamedHost, "site">[] {
  const api = {
    host: `api.${facts.domain}`,
    what: `the API of ${facts.name}`,
    from: `Pulumi.${facts.name}.yaml#/kubernetes/api`,
  } as const;
  const machines = facts.topology.nodes.map(({ name, from }) => ({
    host: nodeHostName(name, facts.domain),
    what: `node ${name}`,
    from,
  }));
  const addresses = services.flatMap((plan) =>
    [...claimsOf("loadBalancer", plan.claims), ...claimsOf("nodePort", plan.claims)].flatMap(({ id, ask, from }) =>
      ask.hostName === undefined
        ? []
        : [{ host: ask.hostName, what: `${id} at ${facts.name}`, from: besides(from, "hostName") }],
    ),
  );
  const routes = services.flatMap((plan) =>
    [...claimsOf("ingress/public", plan.claims), ...claimsOf("ingress/private", plan.claims)].flatMap(
      ({ id, ask, from }) => hostsOfRoute(ask).map((host) => ({ host, what: `${id} at ${facts.name}`, from })),
    ),
  );
  return [api, ...machines, ...addresses, ...routes];
}

/** The path of another key of what has an address or a port: its pool stands beside it, its name beside `reach`. */
const besides = (claim: SourcePath, key: "pool" | "hostName"): SourcePath =>
  claim.replace(key === "pool" ? /\/address$/ : /(\/reach)?\/(address|port)$/, `/${key}`) as SourcePath;
