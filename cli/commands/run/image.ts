import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isthmus, unique, UserError } from "@isthmus/core";
import { siteFile } from "../../../config/files.ts";
import type { Model } from "../../../config/load.ts";
import { fleetOrRefuse } from "../../../plan/stack-files.ts";
import { exitCode, MissingError, say, type ExitCode } from "../../lib/command-line.ts";
import { replaceImage, repositoryOf } from "../../lib/image/replace.ts";
import { imageReference } from "../../lib/registry/image-reference.ts";
import { overTheNet, resolveImage } from "../../lib/registry/resolve.ts";

export async function setImage({
  config,
  image,
}: {
  readonly config: string;
  readonly image: string;
}): Promise<ExitCode> {
  const texts = [...textsOf(fleetOrRefuse(config).model, config)];
  const users = texts.filter(([, text]) => replaceImage(text, image).former.length > 0);
  if (users.length === 0)
    throw new UserError(`No key \`image\` names ${repositoryOf(image)} in: ${texts.map(([path]) => path).join(", ")}.`);
  const [built] = users.find(([path]) => statSync(join(config, path)).isDirectory()) ?? [];
  const pinned = await withDigest(image);
  if (built !== undefined)
    throw new UserError(
      `Kustomize builds ${built}, so nothing was changed. Run there: kustomize edit set image ${pinned}`,
    );
  for (const [path, before] of users) {
    const { text, former } = replaceImage(before, pinned);
    writeFileSync(join(config, path), text);
    say(text === before ? `${path} has it already.` : `${path}: ${unique(former).join(", ")} → ${pinned}`);
  }
  say(`To see what that changes: ${isthmus} diff HEAD. To go back, run this with the former image.`);
  return exitCode.fine;
}

/** The sites' files, and what their services read, by path. */
const textsOf = ({ sites }: Model, config: string): ReadonlyMap<string, string> =>
  new Map(
    sites.flatMap(({ name, services }) => [
      [siteFile(name), readFileSync(join(config, siteFile(name)), "utf8")] as const,
      ...services.flatMap(({ files }) => Object.entries(files)),
    ]),
  );

async function withDigest(image: string): Promise<string> {
  if (imageReference(image).digest !== undefined) return image;
  const resolved = await resolveImage(image, overTheNet);
  if ("digest" in resolved) return `${image}@${resolved.digest}`;
  throw new MissingError(`${image}: ${resolved.problem}. If you know its digest, give ${image}@sha256:DIGEST.`);
}
