import assert from "node:assert/strict";
import { markSecret } from "@isthmus/core";
import { nodesOf, placeOf } from "./walk.ts";

const leaves = (value: unknown) =>
  nodesOf(value)
    .filter((node) => typeof node.value !== "object")
    .map((node) => `${placeOf(node)}=${String(node.value)}`);
/** What is found inside a text. */
const inside = (text: string) => leaves({ text }).slice(1);

describe("nested data", () => {
  it("is walked outside in, with the marks of secrets", () => {
    const list = [markSecret("a")];
    assert.deepEqual(nodesOf({ list }), [
      { keys: [], value: { list }, secret: false },
      { keys: ["list"], value: list, secret: false, holder: { list } },
      { keys: ["list", "[0]"], value: "a", secret: true },
    ]);
    assert.deepEqual(nodesOf(null), [{ keys: [], value: null, secret: false }]);
  });

  it("goes on in texts that are YAML", () => {
    assert.deepEqual(inside("# about\n  - 'example.org/a': 1\n"), ["text[0].example.org/a=1"]);
    assert.deepEqual(inside("a: 1\na: 2\n---\nb: !!str 3\n"), ["text[0].a=2", "text[1].b=3"]);
    assert.deepEqual(inside("a: !secret db\n"), ["text.a=${!secret}"]);
    assert.deepEqual(inside("\nlast:").length, 0);
    assert.ok(nodesOf({ text: "a: 1\n" }).some(({ keys, value }) => keys.length === 1 && typeof value === "object"));
  });

  it("ends at other texts", () => {
    for (const text of ["a: 1", "- a\n- b\n", "it says: no\nand so: on\n", "a: 1\n---\nb: [\n", "a: *nowhere\n"])
      assert.deepEqual(inside(text), [], text);
  });
});
