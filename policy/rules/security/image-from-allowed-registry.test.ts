import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { wholeImageName } from "@isthmus/core";
import { imageFromAllowedRegistry } from "./image-from-allowed-registry.ts";

const facts = join(import.meta.dirname, "../../../facts/charts");

describe("image-from-allowed-registry", () => {
  it("trusts by default the registries that the pinned charts use, and no other", () => {
    const files = readdirSync(facts, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".json"));
    const images = files.flatMap((file) => {
      const read = JSON.parse(readFileSync(join(facts, file), "utf8")) as { images: readonly { image: string }[] };
      return read.images.map(({ image }) => wholeImageName(image).split("/")[0]);
    });
    assert.deepEqual(imageFromAllowedRegistry.settings.parse({}), { registries: [...new Set(images)].sort() });
  });

  it("are named as in an image, without a scheme or a slash at the end", () => {
    const refusal = (name: string) =>
      imageFromAllowedRegistry.settings.safeParse({ registries: [name] }).error?.message;
    for (const name of ["ghcr.io/example", "10.0.20.5:5000"]) assert.equal(refusal(name), undefined);
    for (const name of ["ghcr.io/", "/ghcr.io", "*.example.org", "ghcr.io/*"])
      assert.match(refusal(name) ?? "", /a registry such as ghcr\.io/);
  });
});
