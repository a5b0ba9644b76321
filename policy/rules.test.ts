import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import fc from "fast-check";
import { z } from "zod";
import * as sdk from "@pulumi/policy";
import { unknownMark } from "@isthmus/core";
import { toPlain } from "./engine-values.ts";
import { compliant, release, resource, service, site, spoiled } from "./fixtures/resources.ts";
import { answersTo } from "./evaluate.ts";
import { firstUnknown } from "./walk.ts";
import { pathsOf } from "./fixtures/answers.ts";
import { changed, examplesOf } from "./fixtures/examples.ts";
import { recordAt, type PolicyResource, type Props } from "./resource.ts";
import type { Outcome, Rule } from "./rule.ts";
import { exceptionsInOrder } from "./rules/safety/exceptions-in-order.ts";
import { rules } from "./rules.ts";
import { setUp } from "./setup.ts";
import { viewOf } from "./stack-view.ts";

/** The SDK exports it for tests like these; its types leave it out. */
const { unknownCheckingProxy } = sdk as unknown as { unknownCheckingProxy: (props: unknown) => unknown };

/** That of exceptions looks at answers: `exceptions.test.ts` has its examples. */
const judging = rules.filter((rule) => rule !== exceptionsInOrder);

describe("rules", () => {
  it("are the files of the folders, each with its examples", () => {
    const folder = join(import.meta.dirname, "rules");
    const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
    const named = (ending: string): readonly string[] =>
      files
        .filter((file) => file.endsWith(ending) && !file.endsWith(".test.ts") && !file.endsWith("index.ts"))
        .map((file) => basename(file, ending))
        .sort();
    assert.deepEqual(named(".ts"), rules.map(({ id }) => id).sort());
    assert.deepEqual(named(".yaml"), judging.map(({ id }) => id).sort());
  });

  for (const rule of rules) {
    it(`${rule.id} says all that a person needs`, () => {
      assert.match(rule.id, /^[a-z]+(-[a-z]+)+$/);
      for (const text of [rule.summary, rule.fix]) assert.match(text, /^[A-Z].{30,}\.$/s);
      assert.ok(["low", "medium", "high", "critical"].includes(rule.severity));
      assert.ok(["advisory", "mandatory"].includes(rule.enforcement));
      assert.ok(["resource", "stack"].includes(rule.scope));
      assert.match(rule.docs, /^https:\/\/|^policy\/README\.md$/);
      const schema = z.toJSONSchema(rule.settings, { io: "input" });
      assert.equal(schema.additionalProperties, false);
      for (const [key, setting] of Object.entries(schema.properties ?? {})) {
        assert.ok(typeof setting === "object" && "default" in setting, `${key} has a default`);
        assert.match(setting.description ?? "", /\w{3}.*\.$/, `${key} has a description`);
      }
      assert.ok(rule.settings.safeParse({}).success);
    });
  }

  for (const rule of judging) {
    const { good, bad, fine } = examplesOf(rule);

    it(`${rule.id} passes what is good`, () => {
      const found = outcomesFor(rule, good);
      assert.ok(found.some(({ kind }) => kind === "pass"));
      assert.deepEqual(
        found.filter(({ kind }) => kind === "fail" || kind === "unknown"),
        [],
      );
      for (const { set, because = JSON.stringify(set) } of fine) {
        assert.deepEqual(failuresFor(rule, changed(good, set)), [], because);
      }
    });

    for (const { set, says } of bad) {
      it(`${rule.id} refuses ${JSON.stringify(set)}`, () => {
        assert.deepEqual(failuresFor(rule, changed(good, set)), says);
      });

      it(`${rule.id} has no answer while it is unknown whether ${JSON.stringify(set)}`, () => {
        const open = Object.fromEntries(Object.keys(set).map((pointer) => [pointer, unknownMark]));
        const kinds = outcomesFor(rule, changed(good, open)).map(({ kind }) => kind);
        assert.ok(kinds.includes("unknown"), kinds.join());
      });

      it(`${rule.id} does not let ${JSON.stringify(set)} through while a part around it is unknown`, () => {
        const spoilt = changed(good, set);
        const unnoticed = Object.keys(set)
          .flatMap(partsAround)
          .filter((part) => !outcomesFor(rule, changed(spoilt, { [part]: unknownMark })).some(isNoPass));
        assert.deepEqual(unnoticed, []);
      });
    }
  }

  it("of pods look at them wherever they are described", () => {
    const template = fc.constantFrom(...judging.filter(isOfPods).flatMap(podExamples));
    const holders = fc.array(fc.constantFrom("job", "deeply", "nested", "template2"), { maxLength: 4 });
    fc.assert(
      fc.property(template, holders, ({ rule, resources, at, pod, failures }, keys) => {
        const spec = keys.reduce<unknown>((inner, key) => ({ [key]: inner }), { template: pod });
        const moved = resources.map((one, index) =>
          index === at
            ? {
                ...one,
                type: "kubernetes:example.org/v1:Runner",
                props: { kind: "Runner", metadata: one.props["metadata"], spec },
              }
            : one,
        );
        assert.equal(failuresFor(rule, moved).length, failures);
      }),
    );
  });

  it("answer whatever a resource holds, and never throw @slow", () => {
    const types = [...new Set(compliant.map((one) => one.type)), "kubernetes:networking.k8s.io/v1:Ingress"];
    const mixed = fc.letrec((tie) => ({
      value: fc.oneof(
        { depthSize: "small" },
        fc.constantFrom<unknown>(null, unknownMark, "", "latest", "a: b\nc: *d\n", 0, true),
        fc.string(),
        fc.array(tie("value"), { maxLength: 3 }),
        fc.dictionary(
          fc.constantFrom("image", "tag", "repository", "name", "value", "password", "enabled", "ingress"),
          tie("value"),
        ),
      ),
    })).value;
    const holes = compliant.flatMap((one) => pathsOf(one.props).map((path) => [one, path] as const));
    fc.assert(
      fc.property(
        fc.constantFrom(...types),
        fc.dictionary(fc.constantFrom("values", "spec", "metadata", "topology", "footprint"), mixed),
        (type, props) => {
          ask([resource(type, "x", props), ...compliant]);
        },
      ),
    );
    fc.assert(
      fc.property(fc.constantFrom(...holes), mixed, ([one, path], value) => {
        const changed = spoiled(one, ["props", ...path], value);
        ask(compliant.map((original) => (original === one ? changed : original)));
      }),
      { numRuns: 500 },
    );
  });

  it("take what the engine hands over, also where it does not know a value yet", () => {
    const path = ["props", "values", "image", "tag"];
    for (const whole of [site, service, release]) {
      assert.deepEqual(toPlain(unknownCheckingProxy(whole.props)), whole.props);
    }
    const shown = unknownCheckingProxy(spoiled(release, path, unknownMark).props) as Props;
    assert.throws(() => (shown["values"] as { image: { tag: unknown } }).image.tag, /can't be known during preview/);
    const kept = { ...release, props: toPlain(shown) as Props };
    assert.equal(firstUnknown("values", kept.props["values"]), "values.image.tag");
    const outcomes = ask([kept]).map((answer) => answer.outcome.kind);
    assert.ok(outcomes.includes("unknown"));
  });
});

/** `/0/spec/tls/0` is in `/0/spec` and `/0/spec/tls`. Options are always known. */
const partsAround = (pointer: string): readonly string[] =>
  pointer.includes("$options") ? [] : [...pointer.matchAll(/\//g)].slice(2).map(({ index }) => pointer.slice(0, index));

const isNoPass = ({ kind }: Outcome): boolean => ["fail", "unknown", "not-seen"].includes(kind);

/** Others are about what is around pods, too: which kind of object has them matters there. */
const isOfPods = ({ objectsOnly, scope }: Rule): boolean => objectsOnly === true && scope === "resource";

/** Each spoilt example whose first changed resource has a pod template. */
function podExamples(rule: Rule) {
  const { good, bad } = examplesOf(rule);
  return bad.flatMap(({ set, says }) => {
    const at = Number(Object.keys(set)[0]?.split("/")[1]);
    const resources = changed(good, set);
    const pod = recordAt(resources[at]?.props, "spec", "template");
    return "spec" in pod ? [{ rule, resources, at, pod, failures: says.length }] : [];
  });
}

function outcomesFor(rule: Rule, resources: readonly PolicyResource[]): readonly Outcome[] {
  return ask(resources, [rule]).map(({ outcome }) => outcome);
}

const failuresFor = (rule: Rule, resources: readonly PolicyResource[]): readonly string[] =>
  outcomesFor(rule, resources).flatMap((outcome) => (outcome.kind === "fail" ? [outcome.message] : []));

function ask(resources: readonly PolicyResource[], asked: readonly Rule[] = rules) {
  const stack = viewOf(new Map(resources.map((one) => [one.urn, one])));
  return setUp({ rules: asked }).rules.flatMap((setup) => resources.flatMap((one) => answersTo(setup, one, stack)));
}
