import type { RuleId, Severity, SourcePath } from "@isthmus/core";
import { exceptionsOf, faultOfException, withException, type Exception } from "./exceptions.ts";
import { releaseType, siteType, subject, type PolicyResource } from "./resource.ts";
import { notSeen, pass, unknown, urlOf, type Enforcement, type Outcome, type Rule } from "./rule.ts";
import { exceptionsInOrder } from "./rules/safety/exceptions-in-order.ts";
import { setUp, type PackSetup, type RuleSetup, type SetupOptions } from "./setup.ts";
import { groupBy, sourceOf, viewOf, type StackView } from "./stack-view.ts";
import { unknownPart } from "./unknown-parts.ts";

/** How many results of each kind a rule gave. */
export interface Counts {
  readonly pass: number;
  readonly fail: number;
  /** Failures that the stack file accepts for a while. */
  readonly excepted: number;
  /** A chart or an operator decides, and what it makes is not known here. */
  readonly notSeen: number;
  readonly notApplicable: number;
  readonly unknown: number;
}

/** A result of a rule. */
export interface Answer {
  readonly rule: Rule;
  readonly enforcement: Enforcement;
  readonly resource: PolicyResource;
  /** A failure's `from` is filled in from the resource's parents. */
  readonly outcome: Outcome;
}

/** A violation, as reports show it. */
export interface Failure {
  readonly rule: RuleId;
  readonly severity: Severity;
  readonly enforcement: Enforcement;
  readonly message: string;
  readonly fix: string;
  readonly urn: string;
  /** Where in the stack files; absent if that is not known, as in the state of another program. */
  readonly from?: SourcePath | undefined;
}

export interface RuleSummary {
  readonly rule: string;
  readonly description: string;
  readonly severity: Severity;
  readonly enforcement: Enforcement | "disabled";
  readonly remediation: string;
  readonly url?: string | undefined;
  readonly counts: Counts;
}

/** The result of the pack for a stack: plain data. */
export interface Evaluation {
  readonly rules: readonly RuleSummary[];
  readonly failures: readonly Failure[];
  /** Whether a mandatory rule failed, so that nothing may be deployed. */
  readonly blocked: boolean;
}

export interface EvaluationOptions extends SetupOptions {
  /** Exceptions end by it: `2026-12-24`. Default: the day of the call. */
  readonly today?: string | undefined;
}

/** Checks all resources of a stack. Throws a `UserError` when the configuration is wrong. */
export function evaluate(resources: readonly PolicyResource[], options: EvaluationOptions = {}): Evaluation {
  const { today = dayOf(new Date()) } = options;
  const setup = setUp(options);
  const stack = viewOf(new Map(resources.map((resource) => [resource.urn, resource])), setup);
  const exceptions = [...setup.exceptions, ...stack.ofType(siteType).flatMap(exceptionsOf)];
  const said: Answer[] = [];
  for (const one of setup.rules) for (const resource of resources) said.push(...answersTo(one, resource, stack));
  const answers = said.map((answer) => withException(answer, exceptions, today));
  return summarise(setup.rules, [...answers, ...ofExceptions({ setup, exceptions, said, today }, stack)]);
}

/** The day of a moment, in UTC. */
export const dayOf = (moment: Date): string => moment.toISOString().slice(0, 10);

/** The results of one rule for one resource: none if it is disabled or does not apply. */
export function answersTo(setup: RuleSetup, resource: PolicyResource, stack: StackView): Answer[] {
  const { rule, enforcement } = setup;
  if (enforcement === "disabled") return [];
  return outcomesOf(setup, resource, stack).map((outcome) => ({
    rule,
    enforcement,
    resource,
    outcome: outcome.kind === "fail" ? { ...outcome, from: outcome.from ?? sourceOf(resource, stack) } : outcome,
  }));
}

function outcomesOf(
  { rule, settings }: Pick<RuleSetup, "rule" | "settings">,
  resource: PolicyResource,
  stack: StackView,
): readonly Outcome[] {
  if (rule.objectsOnly && resource.type === releaseType) {
    return resource.objectsSeen ? [] : [notSeen(`nobody knows here what ${subject(resource)} makes of its values`)];
  }
  if (!rule.applies(resource)) return [];
  const found = rule.check(resource, { settings, stack });
  const open = rule.searches && unknownPart(resource, rule.searches);
  if (open !== undefined && !found.some(({ kind }) => kind === "fail" || kind === "unknown")) return [unknown(open)];
  return found.length === 0 ? [pass] : found;
}

interface Excepting {
  readonly setup: PackSetup;
  readonly exceptions: readonly Exception[];
  readonly said: readonly Answer[];
  readonly today: string;
}

/** What is wrong with the exceptions themselves, where their rule is enabled. */
export function ofExceptions({ setup, exceptions, said, today }: Excepting, stack: StackView): readonly Answer[] {
  const own = setup.rules.find(({ rule }) => rule === exceptionsInOrder);
  const [site] = stack.ofType(siteType);
  if (own === undefined || own.enforcement === "disabled") return [];
  const { rule, enforcement } = own;
  const rules = setup.rules.map((one) => one.rule.id);
  return exceptions.map((exception) => ({
    rule,
    enforcement,
    resource: site ?? nowhere,
    outcome: faultOfException(exception, { said, rules, today }) ?? pass,
  }));
}

/** Stands for the program itself where exceptions are no part of a stack file. */
const nowhere: PolicyResource = {
  type: "pulumi:pulumi:Stack",
  name: "the configuration of the policies",
  urn: "",
  props: {},
};

/** Answers as counts and failures. */
export function summarise(setups: readonly RuleSetup[], answers: readonly Answer[]): Evaluation {
  const failures = answers.flatMap(toFailure);
  const byRule = groupBy(answers, ({ rule }) => rule);
  return {
    rules: setups.map(({ rule, enforcement }) => ({
      rule: rule.id,
      description: rule.summary,
      severity: rule.severity,
      enforcement,
      remediation: rule.fix,
      ...urlOf(rule),
      counts: countOf(byRule.get(rule) ?? []),
    })),
    failures,
    blocked: failures.some((failure) => failure.enforcement === "mandatory"),
  };
}

function countOf(answers: readonly Answer[]): Counts {
  const of = (kind: Outcome["kind"]) => answers.filter((answer) => answer.outcome.kind === kind).length;
  return {
    pass: of("pass"),
    fail: of("fail"),
    excepted: of("excepted"),
    notSeen: of("not-seen"),
    notApplicable: of("not-applicable"),
    unknown: of("unknown"),
  };
}

function toFailure({ rule, enforcement, resource, outcome }: Answer): Failure[] {
  if (outcome.kind !== "fail") return [];
  const { message, fix, from } = outcome;
  const { id, severity } = rule;
  return [
    {
      rule: id,
      severity,
      enforcement,
      message,
      fix,
      urn: resource.madeBy ?? resource.urn,
      ...(from === undefined ? {} : { from }),
    },
  ];
}
