import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { hashOf, revealedThroughout } from "@isthmus/core";
import { parseAllDocuments } from "yaml";
import { onceForEachText } from "./once-for-each-text.ts";
import {
  clusterType,
  isRecord,
  listAt,
  recordAt,
  releaseType,
  textAt,
  textsAt,
  type PolicyResource,
  type Props,
} from "./resource.ts";

/** Finds the objects that a release's chart makes of its values, or `undefined` where nobody rendered it with them. */
export type Charts = (release: PolicyResource) => readonly Props[] | undefined;

/** Where `npx isthmus charts --write` keeps what charts make, below the folder of the stack files. */
export const keptFolder = "facts";

/** What is kept below a folder of stack files: the objects of each release, as they were with those very values. */
export function keptCharts(folder: string): Charts {
  const read = new Map<string, readonly Props[]>();
  const kept = (name: string): readonly Props[] => {
    const known =
      read.get(name) ?? filesOf(folder, name).map((file) => JSON.parse(readFileSync(file, "utf8")) as Props);
    read.set(name, known);
    return known;
  };
  return ({ props }) => {
    const [name, namespace] = [textAt(props, "name"), textAt(props, "namespace")];
    if (name === undefined || !/^[-a-z0-9.]+$/.test(name)) return undefined;
    const found = kept(name).filter((facts) => facts["namespace"] === namespace);
    if (found.length === 0) return undefined;
    const values = revealedThroughout(props["values"] ?? {});
    const same = found.find((facts) => isSameVersion(facts, props) && areValues(facts, values));
    const objects = same?.["rendered"];
    return Array.isArray(objects) ? objects.filter(isRecord).filter((object) => !isTest(object)) : undefined;
  };
}

/** Whether a chart was rendered with these values, or with others only where a deployment alone knows what stands there. */
function areValues(facts: Props, values: unknown): boolean {
  if (facts["values"] === hashOf(values)) return true;
  const places = listAt(facts, "open", "at").map(String);
  return places.length > 0 && textAt(facts, "open", "values") === hashWithout(values, places);
}

/** The hash of values without what stands at some places, each with its keys in a row as JSON. */
export function hashWithout(values: unknown, places: readonly string[]): string {
  const left = new Set(places);
  const walk = (value: unknown, keys: readonly string[]): unknown => {
    if (left.has(JSON.stringify(keys))) return null;
    if (Array.isArray(value)) return value.map((item, index) => walk(item, [...keys, String(index)]));
    if (!isRecord(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, walk(item, [...keys, key])]));
  };
  return hashOf(walk(values, []));
}

/** Only `helm test` makes it: https://helm.sh/docs/topics/charts_hooks/#the-available-hooks */
const isTest = (object: Props): boolean =>
  /^test(-success|-failure)?$/.test(textAt(object, "metadata", "annotations", "helm.sh/hook") ?? "");

/** Some charts write a `v` before their version, and some repositories none. */
const isSameVersion = (facts: Props, props: Props): boolean =>
  textAt(facts, "chart", "version")?.replace(/^v/, "") === textAt(props, "version")?.replace(/^v/, "");

function filesOf(folder: string, release: string): readonly string[] {
  const below = join(folder, keptFolder, "charts");
  if (!existsSync(below)) return [];
  return readdirSync(below)
    .map((site) => join(below, site, `${release}.json`))
    .filter((file) => existsSync(file));
}

/** Of these kinds, objects that a chart makes are in no namespace. */
const ofTheCluster = new Set(["ClusterRole", "ClusterRoleBinding", "ClusterIssuer", "PriorityClass"]);

/** Resources with the objects that their charts make, as far as they are known, and with those that k3s applies. */
export const withChartObjects = (resources: readonly PolicyResource[], charts: Charts): readonly PolicyResource[] =>
  resources.flatMap((resource) => withObjects(resource, charts));

/** A resource, and after it the objects that come with it and that the engine knows nothing of. */
export function withObjects(resource: PolicyResource, charts: Charts): readonly PolicyResource[] {
  if (resource.type === clusterType) {
    // Without the texts, or a rule that reads YAML would report each object twice.
    const { manifests, ...props } = resource.props;
    const objects = textsAt(manifests).flatMap(objectsIn);
    return [{ ...resource, props }, ...objects.map((object) => madeBy(resource, object))];
  }
  const objects = resource.type === releaseType ? charts(resource) : undefined;
  if (objects === undefined) return [resource];
  return [{ ...resource, objectsSeen: true }, ...objects.map((object) => madeBy(resource, object))];
}

const objectsIn = onceForEachText((text): readonly Props[] =>
  parseAllDocuments(text, { logLevel: "silent" })
    .map((document) => document.toJS() as unknown)
    .filter(isRecord),
);

function madeBy(maker: PolicyResource, object: Props): PolicyResource {
  const [apiVersion = "", kind = ""] = [textAt(object, "apiVersion"), textAt(object, "kind")];
  const inNamespace = ofTheCluster.has(kind) ? {} : { namespace: textAt(maker.props, "namespace") };
  const metadata: Props = { ...inNamespace, ...recordAt(object, "metadata") };
  const name = textAt(metadata, "name") ?? "";
  return {
    type: `kubernetes:${apiVersion === "v1" ? "core/v1" : apiVersion}:${kind}`,
    name,
    urn: `${maker.urn}#${kind}/${textAt(metadata, "namespace") ?? ""}/${name}`,
    parent: maker.urn,
    madeBy: maker.urn,
    props: { ...object, metadata },
  };
}
