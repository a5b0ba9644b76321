import assert from "node:assert/strict";
import { costOf, costText } from "./result.ts";

describe("what the policies cost", () => {
  const inProcess = { without: 1000, ours: 1200 };
  const engine = { without: 4000, empty: 5000, ours: 5400 };

  it("is told apart from what the engine takes for any pack", () => {
    const { adds, met } = costOf({ nodes: 6, inProcess, engine });
    assert.deepEqual([adds, met], [{ inProcess: 0.2, anyPack: 0.25, ourPack: 0.1 }, true]);
  });

  it("misses the target in either preview", () => {
    assert.equal(costOf({ nodes: 6, inProcess: { ...inProcess, ours: 1210 } }).met, false);
    assert.equal(costOf({ nodes: 6, inProcess, engine: { ...engine, ours: 5900 } }).met, false);
  });

  it("is a row for each size, with dashes where the engine did not run", () => {
    const text = costText([costOf({ nodes: 6, inProcess, engine }), costOf({ nodes: 300, inProcess })]);
    assert.match(text, /6 +1000 ms +20 % +4000 ms +25 % +10 % +met\n +300 +1000 ms +20 % +- +- +- +met$/);
  });
});
