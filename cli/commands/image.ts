import { declare } from "../lib/command/declare.ts";
import { readAs, required } from "../lib/command/option.ts";
import { config } from "../lib/command/shared.ts";

export const command = declare({
  name: "image",
  summary: "writes a new version of an application's image into the stack files",
  notes:
    "It is pinned by its digest, which the registry is asked for unless it is given. Manifests of services are changed, too. Nothing is deployed.",
  arguments: { image: required(readAs("image", "such as ghcr.io/example/shop:1.5.0", readImage)) },
  options: { config },
  examples: ["image ghcr.io/example/shop:1.5.0"],
  finding: "nothing runs an image of that repository",
  needs: ["stack files"],
  run: async (given) => (await import("./run/image.ts")).setImage(given),
});

function readImage(typed: string): string {
  if (/^[a-z0-9][a-z0-9._:/-]*(:\w[\w.-]*|(:\w[\w.-]*)?@sha256:[0-9a-f]{64})$/.test(typed)) return typed;
  throw new Error("An image is REPOSITORY:TAG, or REPOSITORY:TAG@sha256:DIGEST.");
}
