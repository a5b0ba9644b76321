import assert from "node:assert/strict";
import { newVaults } from "./new-vaults.ts";

describe("a Vault that was initialised again", () => {
  it("is told, without any key", () => {
    const [told = "", ...more] = newVaults({ vault: "key-1", other: "key-2" }, { vault: "key-3", other: "key-2" });
    assert.match(told, /^vault has a new unseal key.*EMPTY.*restore\.md#restore-vault$/);
    assert.doesNotMatch(told, /key-\d/);
    assert.deepEqual(more, []);
  });

  it("is none that is the first, was restored, was removed, or has no keys", () => {
    assert.deepEqual(newVaults({}, { vault: "key-1" }), []);
    assert.deepEqual(newVaults({ vault: "key-2\nkey-1" }, { vault: "key-1" }), []);
    assert.deepEqual(newVaults({ vault: "key-1" }, {}), []);
    assert.deepEqual(newVaults({ harbor: "" }, { harbor: "" }), []);
  });
});
