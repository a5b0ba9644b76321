import { below, familyOf, getAt, hostOfUrl, keyText, peerValuesNeeded, type Finding } from "@isthmus/core";
import type { Model, SiteModel } from "../../config/load.ts";
import { isLocalTo, isReusedIn } from "../../config/reused-ranges.ts";
import { claimRecords } from "../dns.ts";
import type { DnsRecord } from "../dns-record.ts";
import { namesOnHosts } from "../names-on-hosts.ts";
import type { SitePlan } from "../plans.ts";
import { defineRule } from "../rules.ts";

const rangeNotRoutedRule = defineRule({
  id: "range-not-routed",
  severity: "high",
  summary: "Sites whose networks have the same range reach each other over the overlay alone.",
  fix: "Set `reach.network` of the service to `overlay`, or give one of the networks another range.",
  docs: "docs/guide/reach-between-sites.md#two-homes-with-the-same-range",
});

/** No site needs something of another at an address that it has in a network of its own. */
export function checkReusedRanges(model: Model, sites: readonly SitePlan[]): Finding[] {
  const isReused = isReusedIn(model);
  return sites.flatMap((user) => {
    const others = sites.filter((owner) => owner !== user);
    const isHere = isLocalTo(user.site);
    const isAmbiguous = (host: string): boolean => familyOf(host) !== undefined && isHere(host) && isReused(host);
    return [
      ...others.flatMap((owner) => [...neededNames(user, owner, isAmbiguous), ...storesAt(user, owner, isAmbiguous)]),
      ...model.sites
        .filter(({ name }) => name === user.facts.name)
        .flatMap((site) => unverifiedApis(site, isAmbiguous)),
    ];
  });
}

type IsAmbiguous = (host: string) => boolean;

function neededNames(user: SitePlan, owner: SitePlan, isAmbiguous: IsAmbiguous): Finding[] {
  const hidden = owner.dnsRecords.filter(({ value }) => isAmbiguous(value));
  if (hidden.length === 0) return [];
  const needed = namesInUse(user, owner);
  const once = hidden.filter(({ name }, index) => hidden.findIndex((one) => one.name === name) === index);
  return once.flatMap((record) => {
    if (needed.includes(record.name)) return [finding(record, user, "offer it at a port on the overlay, with `reach`")];
    if (namesOnHosts(user.site, user.services, [record]) === "") return [];
    return [finding(record, user, `let the nodes of ${user.facts.name} ask a name that leads to the overlay`)];
  });
}

/** Its data would count as kept at the other site, and be sent to a machine here. */
function storesAt(user: SitePlan, { facts }: SitePlan, isAmbiguous: IsAmbiguous): Finding[] {
  return user.services.flatMap(({ offers: { objectStore: store }, from }) => {
    if (store?.standsAt !== facts.name) return [];
    const value = hostOfUrl(store.endpoint);
    const named = { name: store.endpoint, value, from: below(from, "endpoint") };
    return isAmbiguous(value) ? [finding(named, user, "set `endpoint` to its address on the overlay")] : [];
  });
}

/** From the other home, the token would go to whatever has that address there. */
function unverifiedApis({ proxmox, from }: SiteModel, isAmbiguous: IsAmbiguous): Finding[] {
  const apis = [
    { api: proxmox?.api, at: below(from, "proxmox", "api") },
    ...Object.entries(proxmox?.hypervisors ?? {}).map(([host, { api }]) => ({
      api,
      at: below(from, "hosts", host, "api"),
    })),
  ];
  return apis.flatMap(({ api, at }) => {
    if (api?.acceptAnyCertificate === undefined || !isAmbiguous(hostOfUrl(api.endpoint))) return [];
    const problem = `"${api.endpoint}" is another machine at another site, which would be sent the token unverified`;
    const fix = `remove ${keyText(below(at, "acceptAnyCertificate"))}, and trust the host's certificate instead`;
    return [{ rule: rangeNotRoutedRule.id, at: below(at, "endpoint"), problem, fix }];
  });
}

/** Names of the services of `owner` that services of `user` are told to connect to. */
function namesInUse(user: SitePlan, { facts, services }: SitePlan): readonly string[] {
  const outputs = user.services
    .flatMap(({ objects }) => objects.flatMap(({ manifest }) => peerValuesNeeded(manifest)))
    .filter(({ $peer }) => $peer === facts.name);
  const used = services.filter(({ exports }) => outputs.some(({ output }) => getAt(exports, output) !== undefined));
  return claimRecords(facts, used).map(({ name }) => name);
}

const finding = (
  { name, value, from }: Pick<DnsRecord, "name" | "value" | "from">,
  { site }: SitePlan,
  fix: string,
): Finding => ({
  rule: rangeNotRoutedRule.id,
  at: from,
  problem: `${site.name} needs "${name}", which leads to ${value}: at ${site.name} that address is in a network of its own`,
  fix: `${fix}, or give one of the sites another range in ${keyText(below(site.from, "networks"))}`,
});
