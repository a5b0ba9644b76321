import assert from "node:assert/strict";
import { replaceImage } from "./replace.ts";

describe("a new image in a file", () => {
  const next = `example/shop:2@sha256:${"a".repeat(64)}`;

  it("replaces every version of its repository, and no other byte", () => {
    const text = (...images: readonly string[]): string =>
      [
        "# example/shop:1",
        `shared: &one ${images[0] ?? next}   # why`,
        `a: [{ image: '${images[1] ?? next}' }, { image: *one }, { image: *one }]`,
        "b: { image: example/shop-queue:1, note: example/shop:1 }",
        "c: { image: other.example/example/shop:1 }",
        "---",
        "image: >-",
        `  ${images[2] ?? next}`,
        "",
      ].join("\r\n");
    const former = ["example/shop:1", "docker.io/example/shop", `example/shop@sha256:${"b".repeat(64)}`];
    assert.deepEqual(replaceImage(text(...former), next), { text: text(), former });
  });

  it("keeps JSON what it is", () => {
    assert.deepEqual(JSON.parse(replaceImage('{"image":"example\\/shop:1"}', next).text), { image: next });
  });
});
