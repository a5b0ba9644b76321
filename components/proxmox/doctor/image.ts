import type { ImagePlan } from "../plan-types.ts";
import { z } from "zod";
import { ProxmoxRefusal } from "../client/api.ts";
import type { DoctorFinding } from "./finding.ts";
import type { Host } from "./host.ts";

/** The host itself asks for the image's headers, as it is the one that downloads. */
export async function checkDownload({ api, plan, name: what, node }: Host): Promise<DoctorFinding[]> {
  const url = plan.images.find(({ host }) => host === what)?.url;
  if (url === undefined) return [];
  try {
    await api.get(`/nodes/${node}/query-url-metadata`, z.object({}), { url });
    return [];
  } catch (error) {
    if (!(error instanceof ProxmoxRefusal)) throw error;
    const fix =
      "name a current build in `proxmox.image`, which changes no existing VM; or check the host's DNS and route";
    return [{ what, problem: `it cannot download ${url}: ${error.reason}`, fix }];
  }
}

/** Debian has SHA512SUMS beside its images, Ubuntu SHA256SUMS. Undefined: no such list names the image. */
export async function comparePublishedChecksum({
  url,
  checksum,
  checksumAlgorithm,
}: ImagePlan): Promise<DoctorFinding[] | undefined> {
  const list = new URL(`${checksumAlgorithm.toUpperCase()}SUMS`, url);
  const text = await fetch(list, { signal: AbortSignal.timeout(20_000) })
    .then((response) => response.text())
    .catch(() => "");
  const file = new URL(url).pathname.split("/").at(-1);
  const [, published] = [...text.matchAll(/^([0-9a-f]+) [ *](.+)$/gm)].find(([, , name]) => name === file) ?? [];
  if (published === undefined) return undefined;
  if (published === checksum) return [];
  const fix = `if you trust that list, set \`proxmox.image.checksum\` to \`${checksumAlgorithm}:${published}\``;
  return [{ what: "image", problem: `its checksum ${checksum} is not the one in ${list.href}`, fix }];
}
