import type { Finding, SourcePath } from "@isthmus/core";
import { isthmus } from "@isthmus/core";
import { fleetFile } from "../files.ts";
import type { Model } from "../load.ts";
import { defineRule } from "../rules.ts";

const stateAtOneSiteRule = defineRule({
  id: "state-at-one-site",
  severity: "critical",
  summary: "Losing one site does not lose the state.",
  fix: "Keep the state outside the fleet, or add `state.copyAt` with another place.",
  docs: "docs/guide/secrets-and-state.md#state",
  needsWhole: [],
});

const passphraseAtOnePlaceRule = defineRule({
  id: "passphrase-at-one-place",
  severity: "critical",
  summary: "The passphrase is kept at two places that are not lost together.",
  fix: "Add a second place to `state.passphraseAt`.",
  docs: "docs/guide/secrets-and-state.md#state",
  needsWhole: [],
});

const keyInsideRule = defineRule({
  id: "key-in-what-it-opens",
  severity: "critical",
  summary: "The keys to the backups have a copy outside the services that would need restoring.",
  fix: "Add a place outside the fleet to `state.passphraseAt`, or set `state.copyAt` to one.",
  docs: "docs/guide/backups.md",
});

const at = (key: string): SourcePath => `${fleetFile}#/state/${key}`;

/** Losing one site loses neither the state nor its passphrase. */
export function checkState({ fleet, sites }: Model): Finding[] {
  const { state } = fleet;
  const names = sites.map((site) => site.name);
  const findings: Finding[] = [];
  const atSite = names.includes(state.standsAt);
  if (atSite && (state.copyAt === undefined || state.copyAt === state.standsAt)) {
    findings.push({
      rule: stateAtOneSiteRule.id,
      at: at("standsAt"),
      problem: `the state is kept at "${state.standsAt}" only: when that site is lost, so is the state, with every token and key in it`,
      fix: `keep it outside the fleet, or add \`copyAt\` with another place and run \`${isthmus} state backup\` on a schedule`,
    });
  }
  const places = new Set(state.passphraseAt);
  if (
    places.size < 2 ||
    (names.length > 0 && [...places].every((place) => place === state.standsAt && names.includes(place)))
  ) {
    findings.push({
      rule: passphraseAtOnePlaceRule.id,
      at: at("passphraseAt"),
      problem: `the passphrase is kept at ${[...places].join(", ")} only`,
      fix: "add another place to `state.passphraseAt`, one that is not lost together with the first",
    });
  }
  return [...findings, ...keysInside({ fleet, sites })];
}

/** The passphrase opens the stack's secrets, restic's passwords among them; the state has the keys of Vault, Sealed Secrets and etcd. */
function keysInside({ fleet: { state }, sites }: Pick<Model, "fleet" | "sites">): Finding[] {
  const services = sites.flatMap((site) =>
    site.services.flatMap(({ instance, service }) =>
      ["external", "offsite"].includes(service.name) ? [] : [instance, `${site.name}/${instance}`],
    ),
  );
  const kept = [
    {
      what: "passphrase",
      key: "passphraseAt",
      places: state.passphraseAt,
      fix: "add a place outside the fleet to `state.passphraseAt`, such as paper in a safe",
    },
    {
      what: "state",
      key: "standsAt",
      places: [state.standsAt, state.copyAt ?? []].flat(),
      fix: "name a place outside the fleet in `state.copyAt`",
    },
  ];
  return kept
    .filter(({ places }) => places.every((place) => services.includes(place.toLowerCase())))
    .map(({ what, key, places, fix }) => ({
      rule: keyInsideRule.id,
      at: at(key),
      problem: `the ${what} is only kept in ${places.join(" and ")}, which cannot be restored without it`,
      fix,
    }));
}
