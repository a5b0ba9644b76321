import assert from "node:assert/strict";
import { wholeImageName } from "@isthmus/core";
import { flawsOf, numbersOf } from "../subjects/lifecycle.ts";
import { products } from "./products.ts";

describe("what is known of products", () => {
  it("has a name, a source, and images as rules compare them", () => {
    for (const [index, { name, images, see }] of products.entries()) {
      assert.match(name, /^\w/);
      assert.match(see, /^https:\/\/./, name);
      assert.equal(images.length === 0, index === 0, `${name}: only the first one is brought by k3s`);
      for (const image of images) assert.ok(image !== "" && image === wholeImageName(image), `${name}: ${image}`);
    }
  });

  it("has the day on which each line ended, or a flaw", () => {
    for (const { name, ended, flaws = [] } of products) {
      assert.ok(Object.keys(ended).length + flaws.length > 0, name);
      for (const [line, day] of Object.entries(ended)) {
        assert.equal(numbersOf(line).join("."), line, name);
        assert.equal(new Date(day).toISOString().slice(0, 10), day, name);
      }
    }
  });

  it("has flaws with a source, that the versions which fix them do not have", () => {
    for (const flaw of products.flatMap(({ flaws = [] }) => flaws)) {
      assert.match(`${flaw.id} ${flaw.see} ${flaw.what}`, /^CVE-\d{4}-\d+ https:\/\/\S+ \w+ \w+/);
      assert.ok(flaw.fixedIn.length > 0 && flaw.fixedIn.every((version) => numbersOf(version).length > 1), flaw.id);
      for (const version of flaw.fixedIn) assert.deepEqual(flawsOf(version, { flaws: [flaw] }), []);
    }
  });
});
