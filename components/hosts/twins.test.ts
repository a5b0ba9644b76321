import assert from "node:assert/strict";
import { findTwins } from "./twins.ts";

describe("machines with the same machine id", () => {
  const id = "a".repeat(32);

  it("leave it to the one that is a node, wherever that stands in the file", () => {
    const printed = { copy: `${id} new`, other: `${"b".repeat(32)} new`, original: `Welcome!\n${id} node` };
    assert.deepEqual(findTwins(printed), { copy: { node: "original", id } });
  });

  it("are not found in the placeholders of a preview", () => {
    assert.deepEqual(findTwins({ a: "", b: "" }), {});
  });
});
