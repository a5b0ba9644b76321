import assert from "node:assert/strict";
import fc from "fast-check";
import { markSecret, unknownMark } from "@isthmus/core";
import { imagesIn } from "./images.ts";

/** `name:tag@digest` of each; `?` for a name that is not said. */
const found = (root: unknown): readonly string[] =>
  imagesIn("values", root).map(
    ({ name = "?", tag, digest }) =>
      `${name}${tag === undefined ? "" : `:${tag}`}${digest === undefined ? "" : `@${digest}`}`,
  );

describe("images", () => {
  const cases: readonly [string, unknown, readonly string[]][] = [
    ["as a whole", { image: "nginx:1" }, ["nginx:1"]],
    ["with the tag beside it", { image: "nginx", imageTag: "1.29" }, ["nginx:1.29"]],
    ["in parts, with a number for a tag", { agentImage: { repository: "vault", tag: 2 } }, ["vault:2"]],
    ["with the registry", { image: { registry: "quay.io", repository: "a/b", tag: "1" } }, ["quay.io/a/b:1"]],
    ["with a digest in the tag", { image: { repository: "x", tag: "1@sha256:0" } }, ["x:1@sha256:0"]],
    ["with a digest of its own", { image: { repository: "x", sha: "0" } }, ["x@0"]],
    ["with the tag in the repository", { image: { repository: "x:latest" } }, ["x:latest"]],
    ["below a key that says so", { image: { engine: { registry: "r.io", repository: "x", tag: "1" } } }, ["r.io/x:1"]],
    ["by the tag alone", { operator: { tag: "latest" } }, ["?:latest"]],
    ["in a list", { images: ["nginx", "quay.io/a/b:1"] }, ["nginx", "quay.io/a/b:1"]],
    ["as a variable", { env: [{ name: "HELPER_IMAGE", value: "helper:1" }] }, ["helper:1"]],
    ["in arguments", { args: ["run", "--image", "nginx", "--other=quay.io/a/b:1"] }, ["nginx", "quay.io/a/b:1"]],
    ["in a command line", { command: "start --pull quay.io/a/b:edge" }, ["quay.io/a/b:edge"]],
    ["in YAML that is a text", { extra: "- name: dump\n  image: example/dump:latest\n" }, ["example/dump:latest"]],
    ["with what the chart fills in", { image: "proxy:{{ .Chart.AppVersion }}" }, ["?"]],
    ["by other keys of their parts", { image: { reference: "a", imageTag: "1", imageDigest: "d" } }, ["a:1@d"]],
    ["by name and version", { image: { registry: "r.io", name: "a", version: "1", sha256: "d" } }, ["r.io/a:1@d"]],
    ["by an image in their parts", { images: { web: { image: "a", tag: "1" } } }, ["a:1"]],
    ["by a digest alone", { image: { digest: "d" }, webImages: { sha: "e" } }, ["?@d", "?@e"]],
    [
      "by a registry and a tag",
      { image: { registry: "r.io", tag: "1" }, other: { image: { registry: "r.io" } } },
      ["?:1"],
    ],
    [
      "by a tag that the chart fills in",
      { image: { repository: "a", tag: "${TAG}" }, b: { tag: "$(TAG)" } },
      ["a", "?"],
    ],
    [
      "by a repository with what only images have",
      ["tag", "digest", "sha", "pullPolicy", "imagePullPolicy", "branch"].map((key) => ({
        repository: "a",
        [key]: "",
      })),
      ["a", "a", "a", "a", "a"],
    ],
    ["under keys of operators", { imageName: "a", containerImage: "b", image: "" }, ["a", "b"]],
    ["under other keys where they look like one", { baseImage: "debian", helperImage: "a:1", imageOf: "b:1" }, ["a:1"]],
    ["with tag and digest beside it", { image: "a", tag: "1", digest: "d" }, ["a:1@d"]],
    ["with a digest beside it", { image: "a", imageDigest: "d" }, ["a@d"]],
    ["with parts of their own name", { webImage: "a/b", webImageTag: "1", webImageDigest: "d" }, ["a/b:1@d"]],
    ["with a version of their own name", { webImage: "a/b", webImageVersion: "1" }, ["a/b:1"]],
    ["by tags of other names", { a: { imageTag: 1 }, webImageTag: "2", tags: "3", etag: "4" }, ["?:1", "?:2"]],
    ["once, where they are named and told", { image: "quay.io/a/b:1", args: ["--x=quay.io/a/b:1"] }, ["quay.io/a/b:1"]],
    ["by a flag in a script", { run: "start --image nginx" }, ["nginx"]],
    ["not in labels", { nodeSelector: "a.io/os:linux", labels: ["a.io/b:c"], labelled: "a.io/b:1" }, ["a.io/b:1"]],
    ["as a secret", { image: markSecret("nginx:1") }, ["nginx:1"]],
  ];
  for (const [how, root, images] of cases) {
    it(`are found ${how}`, () => {
      assert.deepEqual(found(root), images);
    });
  }

  it("are not what the engine notes down for itself, nor how images are pulled", () => {
    assert.deepEqual(found({ __defaults: { image: "x" }, imagePullPolicy: "Always", imageRegistry: "quay.io" }), []);
  });

  it("are unknown while a part of them is", () => {
    for (const root of [
      { image: unknownMark },
      { images: unknownMark },
      { image: { repository: "x", tag: unknownMark } },
    ]) {
      assert.deepEqual(
        imagesIn("values", root).map(({ unknown }) => unknown),
        [true],
      );
    }
  });

  it("are found however deep they are", () => {
    const keys = fc.array(
      fc.stringMatching(/^[a-z]{1,8}$/).filter((key) => !/image|tag/.test(key)),
      { maxLength: 6 },
    );
    const shapes = fc.constantFrom<unknown>(
      { image: "example/app" },
      { image: { repository: "example/app" } },
      { serverImage: { repository: "example/app" } },
      [{ name: "x", image: "example/app" }],
      { args: ["--app-image=example/app"] },
    );
    fc.assert(
      fc.property(keys, shapes, fc.array(fc.boolean(), { minLength: 6, maxLength: 6 }), (path, shape, listed) => {
        const root = path.reduceRight<unknown>((inner, key, at) => ({ [key]: listed[at] ? [1, inner] : inner }), shape);
        assert.deepEqual(found({ top: root }), ["example/app"]);
      }),
    );
  });
});
