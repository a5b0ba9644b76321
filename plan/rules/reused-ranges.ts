import { below, getAt, keyText, peerValuesNeeded, type Finding } from "@isthmus/core";
import type { Model } from "../../config/load.ts";
import { isReusedIn } from "../../config/reused-ranges.ts";
import { claimRecords } from "../dns.ts";
import type { DnsRecord } from "../dns-record.ts";
import { misleadingAt } from "../dns-view.ts";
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
  return sites.flatMap((user) =>
    sites
      .filter((owner) => owner !== user)
      .flatMap((owner) => {
        const hidden = misleadingAt(user.site, owner.dnsRecords).filter(
          ({ type, value }) => type !== "SRV" && isReused(value),
        );
        const once = hidden.filter(({ name }, index) => hidden.findIndex((one) => one.name === name) === index);
        const needed = once.length === 0 ? [] : namesNeeded(user, owner);
        return once.flatMap((record) => {
          if (needed.includes(record.name))
            return [finding(record, user, "offer it at a port on the overlay, with `reach`")];
          if (namesOnHosts(user.site, user.services, [record]) === "") return [];
          return [finding(record, user, `let the nodes of ${user.facts.name} ask a name that leads to the overlay`)];
        });
      }),
  );
}

/** Names of the services of `owner` that services of `user` are told to connect to. */
function namesNeeded(user: SitePlan, { facts, services }: SitePlan): readonly string[] {
  const outputs = user.services
    .flatMap(({ objects }) => objects.flatMap(({ manifest }) => peerValuesNeeded(manifest)))
    .filter(({ $peer }) => $peer === facts.name);
  const used = services.filter(({ exports }) => outputs.some(({ output }) => getAt(exports, output) !== undefined));
  return claimRecords(facts, used).map(({ name }) => name);
}

const finding = ({ name, value, from }: DnsRecord, { site }: SitePlan, fix: string): Finding => ({
  rule: rangeNotRoutedRule.id,
  at: from,
  problem: `${site.name} needs "${name}", which leads to ${value}: at ${site.name} that address is in a network of its own`,
  fix: `${fix}, or give one of the sites another range in ${keyText(below(site.from, "networks"))}`,
});
