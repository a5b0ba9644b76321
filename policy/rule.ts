import { ruleTable, type Rule as RuleOfFindings, type RuleFacts, type SourcePath } from "@isthmus/core";
import { z } from "zod";
import type { PolicyResource } from "./resource.ts";
import type { StackView } from "./stack-view.ts";
import type { Searched } from "./unknown-parts.ts";

export type Enforcement = "advisory" | "mandatory";

/** The result of a rule for one resource, or for one part of it. */
export type Outcome =
  | { readonly kind: "pass" }
  | {
      readonly kind: "fail";
      /** What is wrong, where; never a secret. */
      readonly message: string;
      /** What to do about it. */
      readonly fix: string;
      /** Which part of the resource, as an exception names it: `container web`. Absent: all of it. */
      readonly part?: string | undefined;
      /** Where in the stack files; absent: where the resource, or its service or site, comes from. */
      readonly from?: SourcePath | undefined;
    }
  /** It fails, and the stack file says why that is accepted, and until when. */
  | { readonly kind: "excepted"; readonly reason: string }
  /** A chart or an operator decides it, and what they make is not known here. Counted, never a pass. */
  | { readonly kind: "not-seen"; readonly why: string }
  | { readonly kind: "not-applicable"; readonly reason: string }
  /** It depends on a value that only the deployment will know. */
  | { readonly kind: "unknown"; readonly why: string };

export interface RuleContext<Settings> {
  readonly settings: Settings;
  readonly stack: StackView;
}

/** What a rule of the pack has beside what all rules have. */
interface Judgement<Settings> {
  readonly enforcement: Enforcement;
  /** What can be set by configuration: a strict object, each key with a description and a default. */
  readonly settings: z.ZodType<Settings>;
  /**
   * What an answer depends on: the resource alone, so that the engine stops before it is created; or others as well,
   * so that it is given when all are known.
   */
  readonly scope: "resource" | "stack";
  /**
   * It judges objects of a cluster and nothing else: those that charts make, too. Of a release whose objects are not known, the
   * answer is that they are not seen. Default: it reads a release's values by itself, or has nothing to say of releases.
   */
  readonly objectsOnly?: true | undefined;
  /** Where it searches. If it finds nothing wrong while a part there is not known yet, the answer is `unknown`. */
  readonly searches?: Searched | undefined;
  applies(resource: PolicyResource): boolean;
  /** What it finds in a resource that it applies to. Nothing: it passes. */
  check(resource: PolicyResource, context: RuleContext<Settings>): readonly Outcome[];
}

/** A rule: plain data and a pure function. */
export interface Rule<Settings = unknown> extends RuleOfFindings, Judgement<Settings> {}

const table = ruleTable("policy");

/** Rules of all findings of the pack, that of its own configuration among them. */
export const policyRules = table.rules;

/** That of findings about the file that configures the others. */
export const policyConfigurationRule = table.defineRule({
  id: "policy-configuration",
  severity: "medium",
  summary: "The configuration of the policies is in order.",
  fix: "Write `advisory`, `mandatory` or `disabled` for a rule, or a map with `enforcementLevel` and settings that the rule has.",
  docs: "policy/README.md#use",
});

const noSettings = z.strictObject({});

/** A rule as it is written down. */
export type RuleDefinition<Settings> = RuleFacts &
  Omit<Judgement<Settings>, "settings"> & {
    /** Default: there is nothing to set. */
    readonly settings?: z.ZodType<Settings>;
  };

/** Keeps the type of a rule's settings in its definition, and hides it where all rules are treated alike. */
export function defineRule<Settings = unknown>({
  id,
  severity,
  summary,
  fix,
  docs,
  settings = noSettings as z.ZodType<Settings>,
  ...judgement
}: RuleDefinition<Settings>): Rule {
  return { ...judgement, settings, ...table.defineRule({ id, severity, summary, fix, docs }) };
}

/** A rule's page, if it is a web page: SARIF and CrossGuard accept only URLs. */
export const urlOf = ({ docs }: Pick<Rule, "docs">): { readonly url?: string } =>
  docs.startsWith("https://") ? { url: docs } : {};

export const pass: Outcome = { kind: "pass" };
export const notApplicable = (reason: string): Outcome => ({ kind: "not-applicable", reason });
export const notSeen = (why: string): Outcome => ({ kind: "not-seen", why });
export const unknown = (path: string): Outcome => ({
  kind: "unknown",
  why: `${path} is known only when it is deployed`,
});

/** What a failure may say beside what is wrong and what to do. */
type Place = Pick<Extract<Outcome, { kind: "fail" }>, "part" | "from">;

export const fail = (message: string, fix: string, { part, from }: Place = {}): Outcome => ({
  kind: "fail",
  message,
  fix,
  ...(part === undefined ? {} : { part }),
  ...(from === undefined ? {} : { from }),
});
