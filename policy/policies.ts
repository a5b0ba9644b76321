/**
 * The rules as CrossGuard's policies. Pulumi's SDK decodes a resource anew for each policy that it calls, and the whole stack for each
 * policy about stacks, which takes many times as long as the rules. So a policy that has nothing to tell offers the SDK nothing to call
 * (decision 0055). Where that is not known yet, it is called.
 */
import { onceEach } from "@isthmus/core";
import type {
  Policies,
  PolicyConfigSchema,
  ReportViolation,
  ResourceValidation,
  StackValidation,
} from "@pulumi/policy";
import { z } from "zod";
import { alone, EngineRun, type Question, type Told } from "./engine-run.ts";
import { toPlain } from "./engine-values.ts";
import { urlOf, type Rule } from "./rule.ts";
import { rules as allRules } from "./rules.ts";
import { exceptionsInOrder } from "./rules/safety/exceptions-in-order.ts";
import { wholePack } from "./setup.ts";

type Policy = Policies[number];

/** Where the engine is. */
interface Progress {
  readonly run: EngineRun;
  /** The resource that it shows now. */
  resource?: Question | undefined;
  /** The stack, once it has shown all of it. */
  stack?: Question | undefined;
}

/** The policies for one run of the engine. `program`: the folder with `facts/`. */
export function policiesFor(program: string, rules: readonly Rule[] = allRules): Policies {
  const now: Progress = { run: new EngineRun(program) };
  const judging = rules.filter((rule) => rule !== exceptionsInOrder);
  return [
    keeping(now),
    ...judging.map((rule) => (rule.scope === "stack" ? ofStack(rule, now) : ofResources(rule, now))),
    // Whether exceptions are needed is known once every other rule was asked.
    {
      ...factsOf(exceptionsInOrder),
      validateStack: (_, report) => {
        tell(now.run.faultsOfExceptions(), report);
      },
    },
  ];
}

const keeping = (now: Progress): Policy => ({
  name: wholePack.name,
  description: "Keeps what several rules need: inputs of resources, what charts make, exceptions. It reports nothing.",
  enforcementLevel: "advisory",
  configSchema: toConfigSchema(wholePack),
  validateResource: (shown) => {
    now.resource = now.run.keep(shown, toPlain(shown.getConfig()));
    now.stack = undefined;
  },
});

function ofResources(rule: Rule, now: Progress): Policy {
  // The SDK gives a policy its settings only when it calls it.
  let settings: unknown;
  const validate: ResourceValidation = (shown, report) => {
    settings = rule.settings.parse(toPlain(shown.getConfig()));
    tell(now.run.ask(rule, settings, now.resource ?? alone(shown)), report);
  };
  const isSilent = silence((question) => now.run.ask(rule, settings, question));
  return {
    ...factsOf(rule),
    get validateResource() {
      return settings !== undefined && isSilent(now.resource) ? [] : validate;
    },
  };
}

function ofStack(rule: Rule, now: Progress): Policy {
  const facts = factsOf(rule);
  const validate: StackValidation = (shown, report) => {
    now.stack ??= now.run.stackOf(shown.resources.map(({ urn }) => urn));
    if (now.stack === undefined) report(inputsMissing);
    else tell(now.run.ask(rule, rule.settings.parse(toPlain(shown.getConfig())), now.stack), report);
  };
  const hasSettings = Object.keys(facts.configSchema.properties).length > 0;
  const isSilent = silence((question) => now.run.ask(rule, {}, question));
  return {
    ...facts,
    get validateStack() {
      return !hasSettings && isSilent(now.stack) ? undefined : validate;
    },
  };
}

/** Whether a rule is known to have nothing to tell. The SDK looks several times, and the rule is asked once. */
function silence(ask: (question: Question) => readonly Told[]): (question: Question | undefined) => boolean {
  const isSilent = onceEach((question: Question) => ask(question).length === 0);
  return (question) => question !== undefined && isSilent(question);
}

const inputsMissing = `The inputs of the resources were not kept, so nothing can be checked: enable the policy ${wholePack.name}.`;

const factsOf = (rule: Rule) => ({
  name: rule.id,
  description: rule.summary,
  severity: rule.severity,
  enforcementLevel: rule.enforcement,
  remediationSteps: rule.fix,
  configSchema: toConfigSchema(rule),
  ...urlOf(rule),
});

function tell(told: readonly Told[], report: ReportViolation): void {
  // The SDK takes a violation with a level of its own, too; its types do not say so.
  const advise = report as unknown as (violation: object) => void;
  for (const { outcome, urn } of told) {
    if (outcome.kind === "unknown") {
      advise({ message: `cannot be answered yet: ${outcome.why}`, enforcementLevel: "advisory", urn });
    } else {
      const { message, fix, from } = outcome;
      report(`${message}\n${fix}${from === undefined ? "" : `\nIt comes from ${from}`}`, urn);
    }
  }
}

function toConfigSchema({ settings }: { readonly settings: z.ZodType }): PolicyConfigSchema {
  const { properties = {} } = z.toJSONSchema(settings, { io: "input" });
  return { properties: properties as PolicyConfigSchema["properties"] };
}
