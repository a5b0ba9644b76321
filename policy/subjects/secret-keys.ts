import { isUnknown } from "@isthmus/core";
import { onceForEachText } from "../once-for-each-text.ts";
import type { Props } from "../resource.ts";
import type { Node } from "../walk.ts";

const secretWords = new Set(["password", "passwd", "pwd", "passphrase", "token", "credentials", "htpasswd", "pin"]);
/** Before `key`, they make it a secret key; `passwordKey` in contrast is the name of a key in a Secret. */
const secretKeyWords = new Set([
  "secret",
  "private",
  "api",
  "encryption",
  "signing",
  "master",
  "shared",
  "root",
  "account",
]);
/** Before `secret`, they make it the secret itself; otherwise it may be the name of a Secret. */
const literalSecretWords = new Set(["client", "shared", "jwt", "cookie", "session", "app", "webhook", "hmac", "oauth"]);
/** Anywhere in a key, they say that it names something. */
const namingWords = new Set(["existing", "ref", "reference", "name", "pull"]);

type Suspicion = "no" | "literal" | "name-or-literal";

/** `adminPassword`, `DB_PASSWORD`, `s3.secret-key` in lower-case words. */
export const wordsOf = onceForEachText((key): readonly string[] =>
  key
    .replaceAll(/([a-z0-9])([A-Z])/g, "$1 $2")
    .replaceAll(/([A-Z])([A-Z][a-z])/g, "$1 $2")
    .toLowerCase()
    .split(/[^a-z0-9]+/)
    .filter((word) => word !== ""),
);

/** Whether a key suggests that its value is a secret. */
const suspicionOf = onceForEachText((key): Suspicion => {
  const words = wordsOf(key);
  if (words.some((word) => namingWords.has(word))) return "no";
  const [before, last] = [words.at(-2), words.at(-1)];
  if (last === undefined) return "no";
  if (secretWords.has(last) || /(password|passphrase|apikey|secretkey|privatekey|accountkey|authtoken)$/.test(last))
    return "literal";
  // In annotations, which have a domain before their name, it is always the name of a Secret.
  const isItself = before !== undefined && literalSecretWords.has(before) && !key.includes("/");
  if (last === "secret") return isItself ? "literal" : "name-or-literal";
  const isKey = last === "key" && words.slice(0, -1).some((word) => secretKeyWords.has(word));
  return isKey ? "literal" : "no";
});

/** The key of a leaf, or of the list that it is in; in a list of `{name, value}` pairs, such as `env`, the name. */
export function keyOf(node: Node): string {
  const key = node.keys.findLast((one) => !one.startsWith("[")) ?? "";
  const name = node.holder?.["name"];
  return key === "value" && typeof name === "string" ? name : key;
}

/** Keys of what is drawn by lot, or looks so, and yet told to everybody. */
const publicWords = new Set(["id", "uid", "uuid", "checksum", "digest", "fingerprint", "revision", "commit", "public"]);

/** Whether a key says that its value may be known to anybody, whatever it looks like. */
export const isPublicName = (key: string): boolean => wordsOf(key).some((word) => publicWords.has(word));

/** Whether the text under a suspicious key is the secret itself, rather than a name, a place or a template. */
export function isLiteralSecret(node: Node): boolean {
  const key = keyOf(node);
  const suspicion = isAmongPasswords(node) ? "literal" : suspicionOf(key);
  if (suspicion === "no" || isUnknown(node.value) || isBelowNames(node)) return false;
  if (typeof node.value === "number") return true;
  if (typeof node.value !== "string") return false;
  const text = node.value.trim();
  if (text === "" || isElsewhere(text)) return false;
  if (suspicion === "name-or-literal" && isObjectName(text)) return false;
  const isFileName = /\.(key|pem|json|ya?ml)$/.test(text);
  return !(isKeyWord(key) && isObjectName(text) && (isFileName || namesSecretBeside(node.holder)));
}

/** `passwords: {alice: x}`, `passwords: [x]` */
const isAmongPasswords = ({ keys }: Node): boolean => /(passwords|passphrases)$/i.test(keys.at(-2) ?? "");

/** A template, a reference that something resolves later, a path to a file, or a switch. */
function isElsewhere(text: string): boolean {
  return (
    /^(\$[\w{(]|\{\{|<[^>]+>$|%[A-Z_]+%$)/.test(text) ||
    /^(\/[\w.-]+){2,}$|^(file|vault|op|ref\+\w+):/.test(text) ||
    /^(true|false)$/i.test(text)
  );
}

function isObjectName(text: string): boolean {
  return /^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$/.test(text);
}

function isKeyWord(key: string): boolean {
  return wordsOf(key).at(-1) === "key";
}

/** `{secretName: s3, secretKey: password}` and `{certSecret: web-tls, privateKey: tls.key}` name keys of a Secret. */
function namesSecretBeside(holder: Props = {}): boolean {
  if ("secretName" in holder) return true;
  return Object.entries(holder).some(([key, value]) => {
    const names = key === "existingSecret" || suspicionOf(key) === "name-or-literal";
    return names && typeof value === "string" && isObjectName(value);
  });
}

/** `existingSecretKeys: {password: admin-password}`: the key above says that what is below are names. */
function isBelowNames(node: Node): boolean {
  const above = node.keys.at(-2);
  return above !== undefined && wordsOf(above).some((word) => namingWords.has(word));
}
