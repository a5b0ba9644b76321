import { claimsOf, contains, rangeBetween, unique, UserError } from "@isthmus/core";
import { images } from "@isthmus/data/pins";
import { parseDocument } from "yaml";
import type { SitePlan } from "../../../plan/plans.ts";
import { asApp } from "./any-image.ts";
import { repositoryOf, type Move, type Source } from "./move.ts";
import type { Project } from "./project.ts";
import { asReadyMade, readyMade } from "./ready-made.ts";

export interface Proposal {
  /** In the order of the migration. */
  readonly moves: readonly Move[];
  /** Services that the apps need and the site lacks. */
  readonly platform: Readonly<Record<string, object>>;
  /** Why each of these containers is not moved. */
  readonly staying: Readonly<Record<string, string>>;
}

export function propose(project: Project, site: SitePlan): Proposal {
  const free = freeAddresses(site);
  const zone = site.services.some(({ offers }) => "ingress/private" in offers) ? site.facts.domain : undefined;
  const sources = Object.entries(project.services).map(([name, container]): Source => ({
    name,
    container,
    project,
    zone,
    takeAddress: () => free.next().value ?? {},
  }));
  const known = readyMade.flatMap((app) =>
    sources.filter(({ container }) => app.images.test(repositoryOf(container))).map((one) => asReadyMade(app, one)),
  );
  const others = sources.filter(({ name }) => !known.some(({ containers }) => containers.includes(name)));
  const reasons = others.map((source) => ({ source, why: whyItStays(source) }));
  const moves = [...known, ...reasons.flatMap(({ source, why }) => (why === undefined ? asApp(source) : []))];
  refuseTakenNames(moves, site);
  return {
    moves,
    platform: known.some(({ instance, settings }) => (settings["service"] ?? instance) === "immich")
      ? forImmich(site)
      : {},
    staying: Object.fromEntries(reasons.flatMap(({ source, why }) => (why === undefined ? [] : [[source.name, why]]))),
  };
}

function whyItStays({ container }: Source): string | undefined {
  if (container.image === undefined)
    return "It is built on the host. Push its image to a registry and name it in `image`.";
  if (container.volumes.some(({ source }) => source?.endsWith("/docker.sock")))
    return "It controls Docker, which the nodes do not run.";
  // Without its VPN container it would send its traffic in the open.
  if (/^(service:|container:|none$)/.test(container.network_mode ?? ""))
    return "It has no network of its own. Write its pod as a manifest, for `service: own`.";
  return repositoryOf(container).includes("restic") ? "Set `backup.restic` on each app instead." : undefined;
}

function refuseTakenNames(moves: readonly Move[], { services, facts }: SitePlan): void {
  const names = [...services, ...moves].map(({ instance }) => instance);
  const taken = unique([
    ...names.filter((name, index) => names.indexOf(name) !== index),
    ...moves.map(({ namespace }) => namespace).filter((name) => facts.namespaces.includes(name)),
  ]);
  if (taken.length > 0)
    throw new UserError(
      `These names are taken at ${facts.name}: ${taken.join(", ")}. Rename or remove them in a copy of the Compose file.`,
    );
}

/** Not from the pool of a public ingress: a router may forward the internet there. */
function* freeAddresses({ facts, services }: SitePlan): Generator<object, undefined> {
  const asked = (some: typeof services) => some.flatMap(({ claims }) => claimsOf("loadBalancer", claims));
  const taken = asked(services).map(({ ask }) => ask.address);
  const exposed = asked(services.filter(({ offers }) => "ingress/public" in offers)).map(({ ask }) => ask.pool);
  for (const pool of Object.values(facts.pools).filter(({ name }) => !exposed.includes(name))) {
    for (let last = 0; last < 256; last += 1) {
      const address = pool.first.replace(/\d+$/, String(last));
      if (contains(rangeBetween(pool), address) && !taken.includes(address)) yield { pool: pool.name, address };
    }
  }
}

function forImmich({ services }: SitePlan): Proposal["platform"] {
  const lacks = (capability: string): boolean => !services.some(({ offers }) => capability in offers);
  return {
    ...(lacks("certificates") && { "cert-manager": {} }),
    ...(lacks("postgres") && {
      "cloudnative-pg": { clusters: { main: { instances: 1, memory: "2Gi", image: images.vectorChord } } },
    }),
    ...(lacks("cache") && { valkey: { tls: false, whenFull: "refuse" } }),
  };
}

const isEmpty = (value: unknown): boolean => typeof value === "object" && Object.keys(value ?? {}).length === 0;

/** A site's stack file with the proposed services, all stopped. Its comments stay. */
export function withProposal(stackFile: string, { moves, platform }: Proposal): string {
  const document = parseDocument(stackFile);
  const apps = moves.map(({ instance, settings }) => {
    const stated = Object.entries(settings).filter(([key, value]) => key === "address" || !isEmpty(value));
    return [instance, { ...Object.fromEntries(stated), stopped: true }] as const;
  });
  for (const [instance, settings] of [...Object.entries(platform), ...apps])
    document.setIn(["config", "isthmus:site", "services", instance], document.createNode(settings));
  return document.toString({ lineWidth: 0, flowCollectionPadding: true });
}
