import type { ImageSource } from "@isthmus/availability";
import { below, familyOf, hostOfUrl, isPrivateAddress, keyText, unique, type SourcePath } from "@isthmus/core";
import { isOwnName } from "../errands.ts";
import type { ServicePlan } from "../service-plans.ts";
import type { Cut, Want } from "./circle.ts";
import { imagesOf, pause, type NamedImage } from "./images.ts";
import type { Answering, Place } from "./stand-ins.ts";

/**
 * What a service waits for on a node that has not got its images: a new or rebuilt one, or one whose disk ran full, as the kubelet then
 * deletes those that no container uses. https://kubernetes.io/docs/concepts/architecture/garbage-collection/#containers-images
 */
export function pullsOf(plan: ServicePlan, place: Place, answering: Answering): readonly Want[] {
  const ofK3s = place.site.kubernetes.source.images ? [] : [{ ...pause, at: plan.from }];
  const own = imagesOf(plan).filter(({ isAskedFor }) => isAskedFor === true || !isOnNodes(plan.instance, place));
  return [...own, ...ofK3s].flatMap((image) => pullOf(image, place, answering));
}

/** The services without which no node gets one of its images: those that are part of every way to it. */
export function imagesFrom(plan: ServicePlan, place: Place, answering: Answering): readonly ImageSource[] {
  const needed = pullsOf(plan, place, answering).flatMap(({ ways: [first = [], ...others], again = false }) =>
    first.filter((id) => others.every((way) => way.includes(id))).map((id) => ({ id, again })),
  );
  return unique(needed.map(({ id }) => id)).map((service) => ({
    service,
    atEachStart: needed.some(({ id, again }) => id === service && again),
  }));
}

/**
 * Whether every node has its images from the start, in an archive that is called after it. k3s keeps those from being deleted:
 * https://docs.k3s.io/installation/registry-mirror#enabling-the-distributed-oci-registry-mirror
 */
function isOnNodes(instance: string, { site, facts }: Place): boolean {
  const { checksums } = site.kubernetes;
  return unique(facts.topology.nodes.map(({ architecture }) => architecture)).every((architecture) =>
    Object.keys(checksums[architecture]?.archives ?? {}).some((file) => file.startsWith(`${instance}.`)),
  );
}

/** Where an image may come from: the service that answers there, and those of which one has to run for nodes to find the host. */
interface Source {
  readonly host: string;
  readonly registry: string | undefined;
  readonly nameServers: readonly string[];
}

function pullOf(image: NamedImage, place: Place, answering: Answering): readonly Want[] {
  const site = place.facts.name;
  const sources = endpointsOf(image, place).map((endpoint): Source => {
    const host = hostOfUrl(endpoint.includes("://") ? endpoint : `https://${endpoint}`);
    const registry = answering(endpoint, site);
    // Names of the fleet's own services stand in the nodes' hosts files: plan/names-on-hosts.ts.
    return { host, registry, nameServers: registry === undefined ? nameServersFor(host, place, answering) : [] };
  });
  const ways = sources.flatMap(waysTo);
  if (ways.some((way) => way.length === 0)) return [];
  const [nameless] = sources.filter(({ registry }) => registry === undefined);
  const named = image.written === undefined ? "its images" : `the image "${image.written}"`;
  const isHere = image.registry !== undefined && answering(image.registry, site) !== undefined;
  const edge =
    nameless === undefined
      ? { what: named, cut: isHere ? byImage(image, place) : byFallback(place) }
      : { what: `the name "${nameless.host}"`, cut: byName(place) };
  return [{ to: "start", ways, again: image.isAskedFor, ...edge }];
}

/** Any of the name servers is enough. */
function waysTo({ registry, nameServers }: Source): readonly (readonly string[])[] {
  const own = registry === undefined ? [] : [registry];
  return nameServers.length === 0 ? [own] : nameServers.map((name) => [...own, name]);
}

/**
 * Where nodes ask for an image, as URLs or hosts. The registry itself comes last, unless it has mirrors and nobody may ask it:
 * https://docs.k3s.io/installation/private-registry#default-endpoint-fallback
 */
function endpointsOf({ registry }: NamedImage, { site }: Place): readonly string[] {
  const { mirrors, fallback } = site.kubernetes.registries;
  const named = (registry === undefined ? undefined : mirrors[registry]) ?? mirrors["*"];
  return [...(named ?? []), ...(named === undefined || fallback ? [registry ?? pause.registry] : [])];
}

/** The name servers of these clusters, where no other one that nodes ask can know a name of the site. */
function nameServersFor(host: string, place: Place, answering: Answering): readonly string[] {
  const { site, facts } = place;
  if (familyOf(host) !== undefined || !isOwnName(host, place)) return [];
  const asked = unique(networksWithNodes(place).flatMap((name) => site.networks[name]?.dns ?? []));
  const near = asked.filter(isPrivateAddress).map((address) => answering(address, facts.name));
  // Where nodes ask nobody else at all, `resolver-on-cluster` says so.
  return near.length === asked.length || near.includes(undefined) ? [] : near.filter((id) => id !== undefined);
}

const networksWithNodes = ({ facts }: Place): readonly string[] =>
  facts.networks.filter(({ nodes }) => nodes.length > 0).map(({ name }) => name);

const never = "no node gets it that has not got it already";

const settingOf = ({ site }: Place, key: string): SourcePath => below(site.from, "kubernetes", "registries", key);

function byImage({ at }: NamedImage, place: Place): Cut {
  const mirrors = keyText(settingOf(place, "mirrors"));
  const fix = `name an image of a registry that runs elsewhere at ${keyText(at)}, or add such a registry to ${mirrors}`;
  return { at, fix, rank: 1, harm: never };
}

function byFallback(place: Place): Cut {
  const at = settingOf(place, "fallback");
  const mirrors = keyText(settingOf(place, "mirrors"));
  const fix = `set ${keyText(at)} to \`true\`, or add a registry that runs elsewhere to ${mirrors}`;
  return { at, fix, rank: 1, harm: never };
}

function byName(place: Place): Cut {
  const [network = ""] = networksWithNodes(place).filter((name) => place.site.networks[name]?.dns !== undefined);
  const at = below(place.site.from, "networks", network, "dns");
  const fix = `add a name server that runs elsewhere and knows the names of the site to ${keyText(at)}`;
  return { at, fix, rank: 1, harm: never };
}
