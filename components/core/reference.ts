/**
 * Leaves of otherwise plain data that stand for what only the deployment knows. They are resolved in one place, when
 * resources are registered.
 */
export type Reference =
  /** A secret of this stack's configuration, by its name. */
  | { readonly $secret: string }
  /** A part of something the program generates once and keeps in its state. */
  | { readonly $generated: string; readonly part: GeneratedPart }
  /** A value of another site's outputs, such as `vault.ca`; what holds it waits until that site is linked. */
  | { readonly $peer: string; readonly output: string }
  /** `value` once the site is linked; until then the key is left out. */
  | { readonly $linked: string; readonly value: unknown }
  /** One text out of these, in their order. */
  | { readonly $joined: readonly unknown[] }
  /** The value as JSON. */
  | { readonly $json: unknown }
  /** The text as it may stand within a URL, such as a password that a person chose. */
  | { readonly $inUrl: unknown }
  /** This text and the moment in which the object that holds it is made. The object keeps it as long as it exists. */
  | { readonly $dated: string }
  /** What an object of this site has there once it is made, for outputs and for later objects of its service. Left out while it has nothing there. */
  | { readonly $made: MadeObject; readonly at: string };

/** An object by the service instance that has it, and its id there. */
export interface MadeObject {
  readonly by: string;
  readonly id: string;
}

/**
 * `fingerprint`: a word that changes with the password, but does not reveal it. For pods that only read it when they start. `bcrypt`: its hash, as files
 * of users have it, such as `htpasswd`.
 */
export type GeneratedPart = "password" | "fingerprint" | "bcrypt" | "certificate" | "privateKey" | "publicKey" | "time";

/** What the program generates once: a password, a CA of the site, a key whose certificate others encrypt with, or one by which a client or server is known. */
export type Generated =
  | { readonly name: string; readonly kind: "password"; readonly length: number }
  /** When it was first deployed, such as `2026-12-24T10:51:07Z`. It outlives the cluster. */
  | { readonly name: string; readonly kind: "time" }
  /** Ed25519, both halves in OpenSSH's formats. */
  | { readonly name: string; readonly kind: "sshKey" }
  | {
      readonly name: string;
      readonly kind: "certificateAuthority";
      readonly commonName: string;
      /** Of its key, where those who read its certificate know no other one. Default: P384. */
      readonly curve?: "P256" | undefined;
    }
  | { readonly name: string; readonly kind: "sealingKey" | "clientKey" | "serverKey"; readonly commonName: string };

export const secret = (name: string): Reference => ({ $secret: name });
export const generated = (name: string, part: GeneratedPart): Reference => ({ $generated: name, part });
export const fromPeer = (site: string, output: string): Reference => ({ $peer: site, output });
export const whenLinked = (site: string, value: unknown): Reference => ({ $linked: site, value });

export const joined = (...parts: readonly unknown[]): Reference => ({ $joined: parts });
export const asJson = (value: unknown): Reference => ({ $json: value });
export const inUrl = (text: unknown): Reference => ({ $inUrl: text });
export const dated = (text: string): Reference => ({ $dated: text });
/** `at`: a dotted path in the object, such as `spec.plugins.0.name`. */
export const madeWith = (object: MadeObject, at: string): Reference => ({ $made: object, at });

/** What a reference is made of, where it is a text out of others. */
function partsOf(reference: Reference): unknown {
  if ("$joined" in reference) return reference.$joined;
  if ("$json" in reference) return reference.$json;
  return "$inUrl" in reference ? reference.$inUrl : undefined;
}

/** What anybody may read, such as the values of a chart: of another site, the certificate of its CA. */
export const isOpen = (reference: Reference): boolean =>
  ("$generated" in reference && reference.part === "fingerprint") ||
  ("$peer" in reference && reference.output.endsWith(".ca")) ||
  "$linked" in reference;

const kinds: ReadonlySet<string> = new Set([
  "$secret",
  "$generated",
  "$peer",
  "$linked",
  "$joined",
  "$json",
  "$inUrl",
  "$dated",
  "$made",
]);

export function isReference(value: unknown): value is Reference {
  if (typeof value !== "object" || value === null) return false;
  for (const key in value) if (key.startsWith("$") && kinds.has(key)) return true;
  return false;
}

/** Every reference in `value`, also those inside others. */
export const referencesIn = (value: unknown): readonly Reference[] => collect(value, { withinLinked: true }, []);

/** What `data` requires: its `$peer` leaves that are not under `$linked`. */
export const peerValuesNeeded = (data: unknown): readonly Extract<Reference, { $peer: string }>[] =>
  collect(data, { withinLinked: false }, []).filter((leaf) => "$peer" in leaf);

/** Into one list, without one for each level: preview walks through every manifest several times. */
function collect(value: unknown, how: { readonly withinLinked: boolean }, found: Reference[]): Reference[] {
  if (typeof value !== "object" || value === null) return found;
  if (!isReference(value)) {
    for (const inner of Array.isArray(value) ? value : Object.values(value)) collect(inner, how, found);
    return found;
  }
  const parts = partsOf(value);
  if (parts !== undefined) return collect(parts, how, found);
  found.push(value);
  return "$linked" in value && how.withinLinked ? collect(value.value, how, found) : found;
}

/** The sites that must be linked before `data` can be. */
export function sitesNeeded(data: unknown): string[] {
  return [...new Set(peerValuesNeeded(data).map((leaf) => leaf.$peer))];
}

/** The sites whose link adds something to `data`, needed or not. */
export function sitesWanted(data: unknown): string[] {
  const sites = referencesIn(data).flatMap((leaf) =>
    "$peer" in leaf ? [leaf.$peer] : "$linked" in leaf ? [leaf.$linked] : [],
  );
  return [...new Set(sites)];
}

/** Where `data` holds what is dated, as Pulumi writes paths: `spec.plugins[0].name`. */
export function datedPaths(data: unknown, path = ""): string[] {
  if (isReference(data)) return "$dated" in data ? [path] : "$linked" in data ? datedPaths(data.value, path) : [];
  if (Array.isArray(data)) return data.flatMap((item, index) => datedPaths(item, `${path}[${index}]`));
  if (typeof data !== "object" || data === null) return [];
  return Object.entries(data).flatMap(([key, inner]) => datedPaths(inner, `${path}${path === "" ? "" : "."}${key}`));
}
