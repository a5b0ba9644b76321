import { parseAllDocuments, visit, type Document } from "yaml";
import { isSecret, isUnknown, onceEach, revealed, unknownMark } from "@isthmus/core";
import { onceForEachText } from "./once-for-each-text.ts";
import { isRecord, type Props } from "./resource.ts";

/** A place in nested data. */
export interface Node {
  /** The keys that lead to it; list positions as `[0]`. */
  readonly keys: readonly string[];
  /** The value, without the mark of a secret. */
  readonly value: unknown;
  /** Whether it carries the mark of a secret. */
  readonly secret: boolean;
  /** The map that it is in. */
  readonly holder?: Props | undefined;
}

/** Every map, list and leaf of `value`, outside in; also those of YAML documents that are written down as text. */
export const nodesOf = (value: unknown): readonly Node[] =>
  typeof value === "object" && value !== null ? walkedOnce(value) : walked(value);

const walkedOnce = onceEach((value: object) => walked(value));

function walked(value: unknown): readonly Node[] {
  const nodes: Node[] = [];
  collect({ keys: [], value: revealed(value), secret: isSecret(value) }, nodes);
  return nodes;
}

function collect(node: Node, into: Node[]): void {
  into.push(node);
  const value = typeof node.value === "string" ? embedded(node.value) : node.value;
  if (Array.isArray(value)) {
    value.forEach((item: unknown, index) => {
      collect({ keys: [...node.keys, `[${index}]`], value: revealed(item), secret: isSecret(item) }, into);
    });
  } else if (isRecord(value)) {
    if (value !== node.value) into.push({ ...node, value });
    for (const key of Object.keys(value)) {
      const item = value[key];
      if (key.startsWith("__")) continue; // what the engine and providers note down for themselves
      collect({ keys: [...node.keys, key], value: revealed(item), secret: isSecret(item), holder: value }, into);
    }
  }
}

/** Every node is given the same scripts, and parsing one takes longer than all that rules then do with it. */
const parsedOnce = onceForEachText(parsed);

/** What a text of several lines holds, if it is YAML of maps and lists; the parts of a stream as a list. */
const embedded = (text: string): unknown => (text.includes("\n") ? parsedOnce(text) : undefined);

function parsed(text: string): unknown {
  if (!/^[ \t]*(- )?["']?[\w./-]+["']?:(\s|$)/m.test(text)) return undefined;
  try {
    const documents = parseAllDocuments(text, { logLevel: "silent", strict: false, uniqueKeys: false });
    if (documents.some((document) => document.errors.length > 0)) return undefined;
    const values = documents.map((document) => lookedUpLater(document).toJS({ maxAliasCount: 100 }) as unknown);
    return values.length === 1 ? values[0] : values;
  } catch {
    return undefined; // an alias that leads nowhere: not YAML that anybody reads
  }
}

/** `!File /run/x`, `!secret x`: with a tag of its own, whoever reads the file puts something else there. */
function lookedUpLater(document: Document): Document {
  visit(document, {
    Node: (_, { tag }) => (tag?.startsWith("!") === true ? document.createNode(`\${${tag}}`) : undefined),
  });
  return document;
}

/** A path as people write it: `values.env[0].value`. */
export function pathText(root: string, keys: readonly string[]): string {
  return keys.reduce((path, key) => (key.startsWith("[") ? `${path}${key}` : `${path}.${key}`), root);
}

/** The same of a place in a resource's own properties: `spec.replicas`. */
export const placeOf = ({ keys }: Pick<Node, "keys">): string => pathText("", keys).slice(1);

/** The path of the first value below `value` that only the deployment will know. */
export function firstUnknown(root: string, value: unknown): string | undefined {
  const [found] = unknownsIn(value);
  return found === undefined ? undefined : pathText(root, found.keys);
}

/** The values below `value` that only the deployment will know. */
export const unknownsIn = (value: unknown): readonly Node[] =>
  holdsUnknown(value) ? nodesOf(value).filter((node) => isUnknown(node.value)) : [];

/** Nearly always there is none, and that is seen without noting down every place. */
function holdsUnknown(given: unknown): boolean {
  const value = revealed(given);
  if (typeof value === "string") return isUnknown(value) || value.includes(unknownMark);
  return typeof value === "object" && value !== null && objectHoldsUnknown(value);
}

const objectHoldsUnknown = (value: object): boolean => Object.values(value).some(holdsUnknown);
