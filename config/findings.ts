import { below, movedKey, quote, splitSourcePath, type Finding, type MovedKey, type SourcePath } from "@isthmus/core";
import { z } from "zod";
import { choice, expected, instruction, knownKeys, listed, schemaAt, unwrap } from "./expected.ts";
import { foreignKey, foreignValue, normalised } from "./foreign-keys.ts";
import { nearestName } from "./nearest-name.ts";
import { isEncrypted, setSecret } from "./secrets.ts";
import { isRecord, valueAt } from "./sources.ts";
import { missingRule, notSupportedRule, schemaRule, unknownKeyRule } from "./shape-rules.ts";

/** The result of a check: either the parsed value, or everything that is wrong with it. */
export type Checked<T> = { readonly value: T } | { readonly findings: readonly Finding[] };

/** Parses a value of the stack files. `at` is its place there. */
export function check<T>(schema: z.ZodType<T>, value: unknown, at: SourcePath): Checked<T> {
  const result = schema.safeParse(value);
  if (result.success) return { value: result.data };
  const encrypted = encryptedPaths(value);
  const findings = result.error.issues
    .filter(({ path }) => !encrypted.some((above) => isBelow(path.map(String), above)))
    .flatMap((issue) => toFindings(issue, { schema, value, at }));
  const wrongly = encrypted
    .filter((above) => result.error.issues.some(({ path }) => isBelow(path.map(String), above)))
    .map((path) => encryptedWrongly(below(at, ...path)));
  return { findings: [...wrongly, ...withoutEchoes(findings)] };
}

/** Where values of `pulumi config set --secret` stand. What a schema says of them is said of what nobody can read. */
function encryptedPaths(value: unknown, path: readonly string[] = []): (readonly string[])[] {
  if (isEncrypted(value)) return [path];
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => encryptedPaths(inner, [...path, key]));
}

const isBelow = (path: readonly string[], above: readonly string[]): boolean =>
  above.every((key, index) => path[index] === key);

function encryptedWrongly(at: SourcePath): Finding {
  const { file } = splitSourcePath(at);
  const site = /^Pulumi\.(.+)\.yaml$/.exec(file)?.[1] ?? "SITE";
  const fix = `set \`${keyOf(at)}\` to the value in plain text; where the name of a secret belongs, write that, and set the secret with: ${setSecret(site)}`;
  return { rule: schemaRule.id, at, problem: "this value is encrypted, and encrypted values are not read here", fix };
}

/** A value, the schema that it breaks, and where it stands. */
interface Parsed {
  readonly schema: z.ZodType | undefined;
  readonly value: unknown;
  readonly at: SourcePath;
}

/** A finding of a schema; `suggests` is the path of the key that was probably meant. */
type Told = Finding & { readonly suggests?: SourcePath | undefined };

function toFindings(issue: z.core.$ZodIssue, { schema, value, at }: Parsed): Told[] {
  const path = issue.path.map(String);
  const where = below(at, ...path);
  const bad = valueAt(value, path);
  // What a choice by kind says of the kind is said of the whole choice.
  const byKind = issue.code === "invalid_union" && issue.discriminator !== undefined;
  const known = schemaAt(schema, byKind ? path.slice(0, -1) : path);
  if (issue.code === "unrecognized_keys") {
    const above = path.map((_, end) => ({
      beside: path[end] ?? "",
      keys: knownKeys(schemaAt(schema, path.slice(0, end))),
    }));
    return unknownKeys(issue.keys, known, { where, above: above.reverse() });
  }
  if (issue.code === "invalid_key") {
    const fix = `rename \`${path.at(-1) ?? ""}\` to ${issue.issues[0]?.message ?? issue.message}`;
    return [{ rule: schemaRule.id, at: where, problem: `${quote(path.at(-1))} is not a valid name here`, fix }];
  }
  if (bad === undefined) {
    const problem = `${path.at(-1) ?? "the value"} is missing`;
    return [
      { rule: missingRule.id, at: where, problem, fix: addition(expected(issue, known) || choice(known), where) },
    ];
  }
  const foreign = foreignValue(where, bad);
  if (foreign !== undefined) return [foreign];
  if (issue.code === "invalid_union") return nearestOption(issue, { schema: known, value: bad, at: where });
  // Where a secret's name belongs, the secret itself may stand by mistake.
  const problem = /\bname of a secret\b/.test(issue.message)
    ? "this is not the name of a secret (the value is not repeated)"
    : `${quote(bad)} is not valid`;
  return [{ rule: schemaRule.id, at: where, problem, fix: instruction(expected(issue, known), keyOf(where)) }];
}

/** The key that a finding is about: of an entry of a list with the list's own. */
function keyOf(at: SourcePath): string {
  const { keys } = splitSourcePath(at);
  return keys.slice(/^\d+$/.test(keys.at(-1) ?? "") ? -2 : -1).join(".");
}

const addition = (wanted: string, at: SourcePath): string =>
  wanted.startsWith("add ") ? wanted : `add \`${keyOf(at)}\`: ${wanted}`;

/** What a value that may be one of several lacks to be the one that it is most like. */
function nearestOption(issue: z.core.$ZodIssueInvalidUnion, union: Parsed): Told[] {
  const inner = unwrap(union.schema);
  const options = inner instanceof z.ZodUnion ? inner.options : [];
  const alike = issue.errors
    .map((issues, index) => ({ issues, schema: options[index] as z.ZodType | undefined }))
    .filter(({ issues }) => issues.length > 0 && !issues.some(isOfAnotherKind))
    .sort((a, b) => mistakes(a.issues) - mistakes(b.issues) || misspelt(b) - misspelt(a));
  const [nearest] = alike;
  if (nearest !== undefined && isRecord(union.value)) {
    return nearest.issues.flatMap((inner) => toFindings(inner, { ...union, schema: nearest.schema }));
  }
  const [only] = alike.length === 1 ? alike : [];
  const reasons = only === undefined ? issue.errors.flat() : only.issues;
  const wanted =
    expected(issue, union.schema) || [...new Set(reasons.map((inner) => expected(inner, undefined)))].join(", or to ");
  const problem = `${quote(union.value)} is not valid`;
  return [{ rule: schemaRule.id, at: union.at, problem, fix: instruction(wanted, keyOf(union.at)) }];
}

const mistakes = (issues: readonly z.core.$ZodIssue[]): number =>
  issues.reduce((sum, issue) => sum + (issue.code === "unrecognized_keys" ? issue.keys.length : 1), 0);

/** How many unknown keys resemble one of this option's own. */
const misspelt = ({ issues, schema }: { issues: readonly z.core.$ZodIssue[]; schema: z.ZodType | undefined }): number =>
  issues
    .flatMap((issue) => (issue.code === "unrecognized_keys" && issue.path.length === 0 ? issue.keys : []))
    .filter((key) => nearestName(key, knownKeys(schema)) !== undefined).length;

/** The value is a text where a map is expected, or the like. */
function isOfAnotherKind(issue: z.core.$ZodIssue): boolean {
  return issue.path.length === 0 && (issue.code === "invalid_type" || issue.code === "invalid_value");
}

/** A map above a key: what it may have, and which of its keys leads here. */
interface Level {
  readonly beside: string;
  readonly keys: readonly string[];
}

/** A key that is indented too far: it belongs to a map above. */
function tooDeep(at: SourcePath, key: string, above: readonly Level[]): Told | undefined {
  const level = above.find(({ keys }) => keys.includes(key));
  if (level === undefined) return undefined;
  const fix = `indent it less: \`${key}\` belongs beside \`${level.beside}\``;
  return { rule: unknownKeyRule.id, at, problem: `${quote(key)} is not known here`, fix };
}

/** Keys that nothing reads: each with what was probably meant, or, where it was moved, with what to write now. */
function unknownKeys(
  keys: readonly string[],
  schema: z.ZodType | undefined,
  { where, above }: { readonly where: SourcePath; readonly above: readonly Level[] },
): Told[] {
  const inner = unwrap(schema);
  const told = new Set<MovedKey>();
  return keys.flatMap((key) => {
    const at = below(where, key);
    const moved = movedKey(inner, key);
    if (moved === undefined) return [tooDeep(at, key, above) ?? unreadKey(at, key, knownKeys(inner))];
    // Several that went to one place are one mistake.
    if (told.has(moved)) return [];
    told.add(moved);
    const { to, fix } = moved;
    const problem =
      to === undefined ? `${quote(key)} is not needed any more` : `${quote(key)} has been replaced by "${to}"`;
    return [{ rule: unknownKeyRule.id, at, problem, fix, ...(to !== undefined && { suggests: below(where, to) }) }];
  });
}

/** A typing mistake in a key that is known here comes before what other tools mean by it. */
function unreadKey(at: SourcePath, key: string, known: readonly string[]): Told {
  const slip = known.some((one) => normalised(one) === normalised(key));
  return (slip ? undefined : foreignKey(at, key)) ?? unknownKey(at, key, known);
}

/** A key that nothing reads, with the name that was probably meant. */
export function unknownKey(at: SourcePath, key: string, known: readonly string[]): Told {
  const problem = `${quote(key)} is not known here`;
  const all = known.length === 0 ? "" : `. Known: ${known.join(", ")}`;
  const nearest = nearestName(key, known);
  if (nearest === undefined) return { rule: unknownKeyRule.id, at, problem, fix: `remove \`${key}\`${all}` };
  const suggests = `${at.slice(0, at.lastIndexOf("/"))}/${nearest}` as SourcePath;
  return { rule: unknownKeyRule.id, at, problem, fix: didYouMean(nearest, known), suggests };
}

const didYouMean = (nearest: string, known: readonly string[]): string =>
  `did you mean \`${nearest}\`? Known: ${known.join(", ")}`;

/** Which of the existing names to write instead of `written`; `undefined` if there are none. */
export function oneOf(written: string, known: readonly string[]): string | undefined {
  if (known.length === 0) return undefined;
  const nearest = nearestName(written, known);
  return nearest === undefined ? `write ${listed(known)}` : didYouMean(nearest, known);
}

/**
 * Without what follows from a typing mistake that is told already (that x is missing, or that the whole lacks x or y), and without
 * what follows for the whole from what is not supported in it.
 */
function withoutEchoes(findings: readonly Told[]): Finding[] {
  const suggested = findings.map(({ suggests }) => suggests).filter((meant) => meant !== undefined);
  const wholes = new Set(findings.filter(({ rule }) => rule === notSupportedRule.id).map(({ at }) => parentOf(at)));
  const echoes = ({ rule, at, fix }: Told, meant: SourcePath): boolean => {
    const whole = parentOf(meant);
    if (rule === schemaRule.id) return at === whole;
    const key = meant.slice(whole.length + 1);
    return rule === missingRule.id && (at === meant || (parentOf(at) === whole && fix.startsWith(`add \`${key}\`,`)));
  };
  return findings
    .filter((finding) => !suggested.some((meant) => echoes(finding, meant)))
    .filter(({ rule, at }) => rule !== schemaRule.id || !wholes.has(at))
    .map(({ rule, at, problem, fix }) => ({ rule, at, problem, fix }));
}

const parentOf = (path: SourcePath): string => path.slice(0, path.lastIndexOf("/"));
