import type { ResourceValidationArgs } from "@pulumi/policy";
import { keptCharts, withObjects, type Charts } from "./charts.ts";
import { toPlain } from "./engine-values.ts";
import { answersTo, dayOf, type Answer } from "./evaluate.ts";
import { exceptionsOf, faultOfException, withException, type Exception } from "./exceptions.ts";
import { siteType, type PolicyResource, type Props } from "./resource.ts";
import type { Outcome, Rule } from "./rule.ts";
import { rules } from "./rules.ts";
import { wholePack } from "./setup.ts";
import { viewOf, type StackView } from "./stack-view.ts";

/** What the engine is told: a violation, or that there is no answer yet. */
export interface Told {
  readonly outcome: Extract<Outcome, { kind: "fail" | "unknown" }>;
  /** Absent: it is about the stack as a whole. */
  readonly urn?: string | undefined;
}

/** A resource as the engine shows it. */
export type Shown = Pick<ResourceValidationArgs, "type" | "name" | "urn" | "opts" | "props">;

/** Resources to judge, and the stack that they are in. */
export interface Question {
  readonly resources: readonly PolicyResource[];
  readonly stack: StackView;
}

/**
 * What the engine has shown so far, parents first, with what charts make. Rules about a stack need it: what the engine shows at the
 * end are outputs, which components have none of and a first preview does not know.
 */
export class EngineRun {
  readonly #seen = new Map<string, PolicyResource>();
  /** Each resource with the objects that its chart makes. */
  readonly #whole = new Map<string, readonly PolicyResource[]>();
  /** Every answer that was given, before exceptions. */
  readonly #said = new Map<string, readonly Answer[]>();
  readonly #ofSites = new Map<string, readonly Exception[]>();
  #common = wholePack.settings.parse({});
  #charts: Charts | undefined;

  /** `program`: the folder with `facts/`, unless the configuration names another one. */
  constructor(private readonly program: string) {}

  /** Keeps a resource, and the settings of `whole-pack`. */
  keep(shown: Shown, settings: unknown): Question {
    this.#common = wholePack.settings.parse(settings);
    this.#charts ??= keptCharts(this.#common.charts ?? this.program);
    const resource = toResource(shown);
    const resources = withObjects(resource, this.#charts);
    for (const one of resources) this.#seen.set(one.urn, one);
    this.#whole.set(shown.urn, resources);
    if (resource.type === siteType) this.#ofSites.set(resource.urn, exceptionsOf(resource));
    return { resources, stack: viewOf(this.#seen, this.#common) };
  }

  /** The stack as it ends up; `undefined` unless all of its resources were kept. */
  stackOf(urns: readonly string[]): Question | undefined {
    if (urns.some((urn) => !this.#whole.has(urn))) return undefined;
    const resources = urns.flatMap((urn) => this.#whole.get(urn) ?? []);
    return { resources, stack: viewOf(new Map(resources.map((one) => [one.urn, one])), this.#common) };
  }

  /** What a rule has to tell, after exceptions. */
  ask(rule: Rule, settings: unknown, { resources, stack }: Question): readonly Told[] {
    return resources.flatMap((resource) => {
      const answers = answersTo({ rule, enforcement: rule.enforcement, settings }, resource, stack);
      const open = answers.filter(({ outcome }) => isTold(outcome));
      this.#said.delete(`${rule.id} ${resource.urn}`);
      if (open.length === 0) return [];
      this.#said.set(`${rule.id} ${resource.urn}`, open);
      return open
        .map((answer) => withException(answer, this.#exceptions(), dayOf(new Date())).outcome)
        .filter(isTold)
        .map((outcome) => ({ outcome, urn: resource.madeBy ?? resource.urn }));
    });
  }

  /** What is wrong with the exceptions themselves, once every rule was asked. */
  faultsOfExceptions(): readonly Told[] {
    const said = [...this.#said.values()].flat();
    const around = { said, rules: rules.map(({ id }) => id), today: dayOf(new Date()) };
    return this.#exceptions()
      .flatMap((exception) => faultOfException(exception, around) ?? [])
      .filter(isTold)
      .map((outcome) => ({ outcome }));
  }

  #exceptions(): readonly Exception[] {
    return [...this.#common.exceptions, ...[...this.#ofSites.values()].flat()];
  }
}

/** A resource by itself, where nothing is kept. */
export const alone = (shown: Shown): Question => ({ resources: [toResource(shown)], stack: viewOf(new Map()) });

const isTold = (outcome: Outcome): outcome is Told["outcome"] => outcome.kind === "fail" || outcome.kind === "unknown";

function toResource({ type, name, urn, opts, props }: Shown): PolicyResource {
  const { parent, protect, ignoreChanges } = opts;
  return { type, name, urn, parent, props: toPlain(props) as Props, options: { protect, ignoreChanges } };
}
