import {
  below,
  capabilities,
  capabilityNames,
  eitherKey,
  keyText,
  unique,
  unknownServiceRule,
  type CapabilityName,
  type Claim,
  type Finding,
  type SiteFacts,
} from "@isthmus/core";
import type { ConfiguredService } from "../config/configured-service.ts";
import { catalogue } from "./catalogue.ts";
import { withPassedOn } from "./claimed.ts";
import { inOrder, type Predecessors, type Providers } from "./service-order.ts";
import { defineRule } from "./rules.ts";

const capabilityTwiceRule = defineRule({
  id: "capability-twice",
  severity: "high",
  summary: "Where several services provide what another one uses, it says which it uses.",
  fix: "Name one of them with `use`, or remove the others.",
  docs: "docs/reference/site.md#services",
});

const capabilityMissingRule = defineRule({
  id: "capability-missing",
  severity: "high",
  summary: "What a service requires is provided at its site.",
  fix: "Add a service that provides it to `services`.",
  docs: "docs/reference/services/README.md",
  oncePerName: true,
});

const useWithoutProviderRule = defineRule({
  id: "use-without-provider",
  severity: "high",
  summary: "What `use` names provides the capability, and the service uses it.",
  fix: "Set it to the name of an instance that provides it, or remove it from `use`.",
  docs: "docs/reference/site.md#services",
});

const capabilityRivalsRule = defineRule({
  id: "capability-rivals",
  severity: "high",
  summary: "One service of a site does what two would do against each other.",
  fix: "Remove one of them from `services`.",
  docs: "docs/reference/services/README.md",
});

/** Who provides what at a site, in which order services come, and what they claim. */
export interface Bindings {
  /** Services whose requirements are all provided, providers first. */
  readonly ordered: readonly ConfiguredService[];
  /** For each instance: who provides each capability that it uses. */
  readonly providers: Readonly<Record<string, Providers>>;
  /** For each instance: what is installed before it. */
  readonly before: Predecessors;
  /** For each instance: what it claims. */
  readonly claims: Readonly<Record<string, readonly Claim[]>>;
  readonly findings: readonly Finding[];
}

/** Matches what services of a site use with what others provide. */
export function bind(services: readonly ConfiguredService[], site: SiteFacts): Bindings {
  const bound = services.map((one) => ({ one, ...bindOne(one, services, site) }));
  const providers = Object.fromEntries(bound.map(({ one, used }) => [one.instance, used]));
  const lacking = new Set(bound.flatMap(({ one, lacks }) => (lacks ? [one.instance] : [])));
  const names = services.map(({ instance }) => instance);
  const before = Object.fromEntries(
    bound.map(({ one, used }) => [
      one.instance,
      unique([...Object.values(used), ...one.after.filter((name) => names.includes(name))]),
    ]),
  );
  const { ordered, findings } = inOrder(services, before);
  const claims = Object.fromEntries(bound.map((each) => [each.one.instance, each.claims]));
  return {
    ordered: withoutDependents(ordered, providers, lacking),
    providers,
    before,
    claims: withPassedOn(services, { providers, claims }),
    findings: [
      ...rivals(services),
      ...severalProvide(bound, services),
      ...services.flatMap((one) => afterNobody(one, services)),
      ...bound.flatMap((each) => each.findings),
      ...findings,
    ],
  };
}

function bindOne(one: ConfiguredService, services: readonly ConfiguredService[], site: SiteFacts) {
  const { instance, namespace, args, files, from, service, use } = one;
  const claims = service.claims?.({ instance, namespace, args, files, site, from }) ?? [];
  const own = claims.filter(({ at }) => at === undefined).map(({ capability }) => capability);
  const required = unique([...service.requires(args), ...own]);
  const wanted = (service.wants?.(args) ?? []).filter((name) => !required.includes(name));
  const used: Partial<Record<CapabilityName, string>> = {};
  const findings = unusedChoices(one, [...required, ...wanted]);
  const undecided: CapabilityName[] = [];
  for (const capability of [...required, ...wanted]) {
    const candidates = providersOf(capability, services).filter((other) => other !== one);
    const named = use[capability];
    const chosen =
      named === undefined
        ? relaysFirst(capability, candidates)
        : candidates.filter((other) => other.instance === named);
    const [provider, ...others] = chosen;
    if (provider !== undefined) used[capability] = provider.instance;
    // Who cannot choose is told with all that cannot, below.
    if (others.length > 0) undecided.push(capability);
    else if (provider === undefined && named !== undefined) findings.push(notProvided(one, capability, candidates));
    else if (provider === undefined && required.includes(capability))
      findings.push(missing(one, capability, site.name));
  }
  return { used, claims, findings, undecided, lacks: required.some((capability) => used[capability] === undefined) };
}

/** A provider that requires the same capability stands in front of another one, as a collector does before a store. */
function relaysFirst(
  capability: CapabilityName,
  candidates: readonly ConfiguredService[],
): readonly ConfiguredService[] {
  const relays = candidates.filter(({ service, args }) => service.requires(args).includes(capability));
  return relays.length > 0 ? relays : candidates;
}

/** Of load balancers, for example, each would give a Service its address. */
function rivals(services: readonly ConfiguredService[]): Finding[] {
  return capabilityNames.filter(isSingle).flatMap((name) => {
    const [first, ...others] = providersOf(name, services);
    return others.map((other) => ({
      rule: capabilityRivalsRule.id,
      at: other.from,
      problem: `"${other.instance}" provides ${summaryOf(name)}, as ${first?.instance ?? ""} does: they would work against each other`,
      fix: `remove ${first === undefined ? keyText(other.from) : eitherKey(other.from, first.from)}`,
    }));
  });
}

/** Those that a person added; what k3s brings only where there are none. */
export function providersOf(
  capability: CapabilityName,
  services: readonly ConfiguredService[],
): readonly ConfiguredService[] {
  const all = services.filter(({ service, args }) =>
    (service.providing?.(args) ?? service.provides).includes(capability),
  );
  const added = all.filter(({ service }) => service.broughtByK3s === undefined);
  return added.length > 0 ? added : all;
}

/** One finding for each capability that several provide: whoever uses it has to say which is meant. */
function severalProvide(
  bound: readonly { readonly one: ConfiguredService; readonly undecided: readonly CapabilityName[] }[],
  services: readonly ConfiguredService[],
): Finding[] {
  return unique(bound.flatMap(({ undecided }) => undecided))
    .filter((name) => !isSingle(name))
    .flatMap((name) => {
      const users = bound.filter(({ undecided }) => undecided.includes(name)).map(({ one }) => one.instance);
      const providers = providersOf(name, services);
      const [first, last] = [providers[0], providers.at(-1)];
      if (first === undefined || last === undefined) return [];
      const names = providers.map(({ instance }) => instance).join(" and ");
      return [
        {
          rule: capabilityTwiceRule.id,
          at: last.from,
          problem: `"${name}" is provided by ${names}, and ${users.join(", ")} ${users.length === 1 ? "does" : "do"} not say which to use`,
          fix: `add \`use: { ${name}: ${first.instance} }\` to ${users.join(", ")}, or remove ${eitherKey(last.from, first.from)}`,
        },
      ];
    });
}

function afterNobody({ instance, after, from }: ConfiguredService, services: readonly ConfiguredService[]): Finding[] {
  const others = services.filter((one) => one.instance !== instance && one.service.broughtByK3s === undefined);
  return after.flatMap((name, index) =>
    services.some((one) => one.instance === name)
      ? []
      : [
          {
            rule: unknownServiceRule.id,
            at: below(from, "after", index),
            problem: `${instance} comes after "${name}", and there is no service of that name`,
            fix:
              others.length === 0
                ? "leave it out of `after`"
                : `write one of: ${others.map((one) => one.instance).join(", ")}`,
          },
        ],
  );
}

function notProvided(
  { from, use }: ConfiguredService,
  capability: CapabilityName,
  candidates: readonly ConfiguredService[],
): Finding {
  const names = candidates.map(({ instance }) => instance);
  const at = below(from, "use", capability);
  return {
    rule: useWithoutProviderRule.id,
    at,
    problem: `"${use[capability] ?? ""}" does not provide ${summaryOf(capability)}`,
    fix:
      names.length === 0
        ? `remove ${keyText(at)}: no service does`
        : `write ${names.map((name) => `\`${name}\``).join(" or ")}`,
  };
}

function unusedChoices({ instance, from, use }: ConfiguredService, used: readonly CapabilityName[]): Finding[] {
  return (Object.keys(use) as CapabilityName[])
    .filter((capability) => !used.includes(capability))
    .map((capability) => ({
      rule: useWithoutProviderRule.id,
      at: below(from, "use", capability),
      problem: `${instance} does not use ${summaryOf(capability)}`,
      fix: `remove ${keyText(below(from, "use", capability))}${used.length === 0 ? "" : `: it uses ${used.join(", ")}`}`,
    }));
}

/** Whether a site may have only one provider of it. */
export const isSingle = (name: CapabilityName): boolean =>
  capabilities.some((capability) => capability.name === name && capability.onlyOne === true);

const summaryOf = (name: CapabilityName): string =>
  capabilities.find((capability) => capability.name === name)?.summary ?? name;

function missing(one: ConfiguredService, capability: CapabilityName, site: string): Finding {
  const providers = catalogue.filter(
    ({ provides, notAdvised = [] }) => provides.includes(capability) && !notAdvised.includes(capability),
  );
  const toAdd = providers.filter(({ broughtByK3s }) => broughtByK3s === undefined).map(({ name }) => name);
  const disabled = providers.flatMap(({ broughtByK3s }) => broughtByK3s?.disabledBy ?? []);
  const ways = [
    ...(toAdd.length === 0 ? [] : [`add ${toAdd.map((name) => `\`services.${name}\``).join(" or ")}`]),
    ...disabled.map((part) => `leave \`${part}\` out of \`kubernetes.disable\``),
  ];
  return {
    rule: capabilityMissingRule.id,
    at: one.from,
    problem: `${one.instance} requires "${capability}", and no service of ${site} provides it`,
    fix: ways.join(", or "),
  };
}
/** Services that somebody else needs, and that lack something themselves, are told once: what needs them is left out. */
function withoutDependents(
  ordered: readonly ConfiguredService[],
  providers: Bindings["providers"],
  lacking: ReadonlySet<string>,
): ConfiguredService[] {
  const out = new Set(lacking);
  for (const one of ordered) {
    if (Object.values(providers[one.instance] ?? {}).some((name) => out.has(name))) out.add(one.instance);
  }
  return ordered.filter((one) => !out.has(one.instance));
}
