/**
 * What each rule answers to its examples. The verdicts are written by hand, under `edges`; the words are recorded beside the rule, so that
 * a change of them is seen. `ISTHMUS_WRITE_ANSWERS=1 npm test -- policy/answers.test.ts` records them again: read them before you commit.
 */
import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { unknownMark } from "@isthmus/core";
import { answersTo } from "./evaluate.ts";
import { pathsOf } from "./fixtures/answers.ts";
import { atEdge, changed, examplesOf, verdicts } from "./fixtures/examples.ts";
import { spoiled } from "./fixtures/resources.ts";
import { subject, type PolicyResource } from "./resource.ts";
import type { Outcome, Rule } from "./rule.ts";
import { rules } from "./rules.ts";
import { exceptionsInOrder } from "./rules/safety/exceptions-in-order.ts";
import { viewOf } from "./stack-view.ts";

describe("the answers of", () => {
  for (const rule of rules.filter((one) => one !== exceptionsInOrder)) {
    it(`${rule.id} are the right verdicts, in the recorded words`, () => {
      const { good, bad, fine, edges, answersFile } = examplesOf(rule);
      const usual = linesFor(rule, good);
      const atEdges = edges.map(({ set, ...edge }) => ({ ...edge, lines: linesFor(rule, atEdge(good, set)) }));
      const open = withOneUnknown(rule);
      const wrong = [
        ...atEdges.filter(({ verdict, lines }) => verdictOf(lines) !== verdict),
        ...open.filter(({ lines }) => verdictOf(lines) === "fail"),
      ];
      assert.deepEqual(wrong, []);
      const others = [...bad, ...fine].map(({ set }) => ({
        about: Object.keys(set).join(", "),
        lines: linesFor(rule, changed(good, set)),
      }));
      const sections = [...others, ...atEdges, ...open]
        .filter(({ lines }) => !isDeepStrictEqual(lines, usual))
        .flatMap(({ about, lines }) => [`# ${about}`, ...differences(usual, lines), ""]);
      const text = ["# good", ...usual, "", ...sections].join("\n");
      if (process.env["ISTHMUS_WRITE_ANSWERS"] === "1") writeFileSync(answersFile, text);
      const recorded = existsSync(answersFile) ? readFileSync(answersFile, "utf8") : "";
      assert.equal(text, recorded, "if the new words are right, record them with ISTHMUS_WRITE_ANSWERS=1");
    });
  }
});

/** The answers to the good example with each of its own values unknown in turn: what may still turn out well is no violation. */
function withOneUnknown(rule: Rule) {
  const { good, borrowed } = examplesOf(rule);
  return good.slice(borrowed).flatMap((resource) =>
    pathsOf(resource.props)
      .filter((path) => !named.test(path.join(".")))
      .map((path) => ({
        about: `${subject(resource)}: ${path.join(".")} is unknown`,
        lines: linesFor(
          rule,
          good.map((one) => (one === resource ? spoiled(one, ["props", ...path], unknownMark) : one)),
        ),
      })),
  );
}

/** What a resource is, and what it is called, a program knows from the start. */
const named = /^(apiVersion|kind|name|metadata(\.name(space)?)?)$/;

function linesFor(rule: Rule, resources: readonly PolicyResource[]): readonly string[] {
  const stack = viewOf(new Map(resources.map((one) => [one.urn, one])));
  const setup = { rule, enforcement: rule.enforcement, settings: rule.settings.parse({}) };
  return resources.flatMap((resource) =>
    answersTo(setup, resource, stack).map(({ outcome }) =>
      `${outcome.kind} | ${wordsOf(outcome, resource)}`.replaceAll(unknownMark, "(unknown)"),
    ),
  );
}

function wordsOf(outcome: Outcome, resource: PolicyResource): string {
  if (outcome.kind === "pass") return subject(resource);
  if (outcome.kind !== "fail") return `${subject(resource)}: ${"why" in outcome ? outcome.why : outcome.reason}`;
  const { message, fix, part, from } = outcome;
  return [message, fix, part && `part: ${part}`, from && `from: ${from}`].filter(Boolean).join("\n     | ");
}

const verdictOf = (lines: readonly string[]): string =>
  verdicts.find((kind) => lines.some((line) => line.startsWith(`${kind} |`))) ?? "not-applicable";

/** The lines that the good example does not have; or, where only some are missing, those. */
function differences(usual: readonly string[], lines: readonly string[]): readonly string[] {
  const added = lines.filter((line) => !usual.includes(line));
  return added.length > 0 ? added : [`${lines.length} of the answers to the good example`];
}
