import assert from "node:assert/strict";
import { selects } from "./selects.ts";

describe("a selector", () => {
  const labels = { app: "web", tier: "1" };

  it("selects by labels, also as a Service writes them", () => {
    for (const [wanted, is] of [
      [{ app: "web" }, true],
      [{ app: "db" }, false],
      [{ app: "web", tier: 1, removed: null }, true],
    ] as const) {
      assert.deepEqual([selects(wanted, labels), selects({ matchLabels: wanted }, labels)], [is, is]);
    }
  });

  it("selects by expressions", () => {
    const by = (operator: string, ...values: readonly string[]) =>
      selects({ matchExpressions: [{ key: "app", operator, values }] }, labels);
    assert.deepEqual(
      [by("In", "db", "web"), by("In", "db"), by("NotIn", "db"), by("Exists")],
      [true, false, true, true],
    );
  });
});
