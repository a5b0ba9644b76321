import { hasRandomPart, isUnknown, revealed, secretShape } from "@isthmus/core";
import { onceForEachText } from "../once-for-each-text.ts";
import type { PolicyResource } from "../resource.ts";
import { fail, unknown, type Outcome } from "../rule.ts";
import { nodesOf, pathText, type Node } from "../walk.ts";
import { isLiteralSecret, isPublicName, keyOf } from "./secret-keys.ts";

/** Where a secret does not belong. */
interface Place {
  /** As messages name what the place is in: `Deployment web/web: container front`. */
  readonly what: string;
  /** The key of the place: `env`. */
  readonly root: string;
  readonly value: unknown;
  /** What to do about one. */
  readonly fix: string;
}

/**
 * Refuses the secrets in nested data: what has the mark or the form of one, was drawn by lot, or stands under a name that says so, also
 * in files, scripts and arguments that are written down as text.
 */
export function refuseSecrets({ what, root, value, fix }: Place): readonly Outcome[] {
  return nodesOf(value).flatMap((node) => {
    const at = pathText(root, node.keys);
    if (isUnknown(node.value)) return isPublicName(keyOf(node)) ? [] : [unknown(`${what}: ${at}`)];
    const found = [{ at, is: node.secret ? "a secret of the stack" : whatIsIn(node) }, ...afterFlags(at, node.value)];
    return found.flatMap(({ at: place, is }) =>
      is === undefined ? [] : [fail(`${what}: ${place} holds ${is}`, fix, { part: place })],
    );
  });
}

const plain = "a secret as plain text";

function whatIsIn(node: Node): string | undefined {
  if (isLiteralSecret(node)) return plain;
  if (typeof node.value !== "string") return undefined;
  const isRandom = (text: string): boolean => looksRandom(text) && !isPublicName(keyOf(node));
  return inText(node.value) ?? (isRandom(node.value) ? "a text that was drawn by lot, as secrets are" : undefined);
}

const inText = onceForEachText(
  (text) => secretShape(text) ?? (pairsIn(text).some(isLiteralSecret) ? plain : undefined),
);
const looksRandom = onceForEachText(hasRandomPart);

/** `--password=x`, `--password x`, `DB_PASSWORD=x`, `password = x`, as arguments, scripts and configuration files have them. */
const pair =
  /(?:^|[\s"';&?,])-{0,2}([A-Za-z][\w.-]*)(?:[ \t]*=[ \t]*|(?<=--[\w.-]+)[ \t]+)("[^"\n]*"|'[^'\n]*'|[^\s"';&,]+)/g;

/** What a text that is no YAML says under a name, in its arguments or lines. */
export function pairsIn(text: string): readonly Node[] {
  return [...text.matchAll(pair)].map(([, key = "", value = ""]) => ({
    keys: [key],
    value: value.replace(/^(["'])(.*)\1$/, "$2"),
    secret: false,
  }));
}

/** In `[--password, x]`, the flag names what comes after it. */
function afterFlags(at: string, words: unknown): readonly { readonly at: string; readonly is: string }[] {
  if (!Array.isArray(words)) return [];
  return words.flatMap((word: unknown, index) => {
    const flag = typeof word === "string" ? /^--?([A-Za-z][\w-]*)$/.exec(word)?.[1] : undefined;
    const next: Node = { keys: [flag ?? ""], value: revealed(words[index + 1]), secret: false };
    return flag !== undefined && isLiteralSecret(next) ? [{ at: `${at}[${index + 1}]`, is: plain }] : [];
  });
}

/** Data of a resource as the program gave it, with the marks of secrets: `spec.template.spec.containers[0]`. */
export function asGiven({ props }: PolicyResource, at: string): unknown {
  const keys = at.split(/[.[\]]+/).filter((key) => key !== "");
  return keys.reduce<unknown>((found, key) => {
    const holder = revealed(found);
    return typeof holder === "object" && holder !== null ? Reflect.get(holder, key) : undefined;
  }, props);
}
