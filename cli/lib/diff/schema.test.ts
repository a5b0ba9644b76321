import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { Ajv2020 } from "ajv/dist/2020.js";
import { undescribed } from "../../../tests/kits/schemas/undescribed.ts";
import { alone } from "./alone.ts";
import { changesBetween } from "./changes.ts";
import { documentAfter } from "./testing.ts";

describe("the document of npx isthmus diff --format json", function () {
  const schema = JSON.parse(readFileSync("schemas/diff.json", "utf8")) as object;
  const accepts = new Ajv2020({ strict: true, allowUnionTypes: true }).compile(schema);

  it("is what its schema says, with a change, without one, and where there is nothing to compare with", async () => {
    const base = await documentAfter([]);
    const head = await documentAfter([{ file: "Pulumi.site-a.yaml", replace: "id: 2010,", with: "id: 2099," }]);
    for (const changes of [changesBetween(base, head), changesBetween(base, base), alone(base, "a reason")])
      assert.ok(accepts(changes), JSON.stringify(accepts.errors, null, 2));
    assert.equal(accepts({ ...changesBetween(base, head), data: [{ becomes: "lost" }] }), false);
  });

  it("says what every property means", () => {
    assert.deepEqual(undescribed(schema), []);
  });
});
