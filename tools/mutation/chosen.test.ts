import assert from "node:assert/strict";
import { rulesOf } from "./chosen.ts";

describe("the rules that a change is about", () => {
  it("are those whose code, examples, answers or tests changed", () => {
    const changed = ["b.yaml", "a.answers.txt", "b.ts", "c.test.ts", "index.ts"].map(
      (file) => `policy/rules/safety/${file}`,
    );
    assert.deepEqual(
      rulesOf([...changed, "policy/rules.ts", "docs/policy/rules/safety/d.ts"]),
      ["b", "a", "c"].map((rule) => `policy/rules/safety/${rule}.ts`),
    );
  });
});
