import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { UserError } from "@isthmus/core";
import { objectsIn, type KubernetesObject } from "../kubernetes.ts";

// renovate: datasource=go depName=github.com/k3s-io/helm-controller
const version = "v0.17.7";

const files = ["helm.cattle.io_helmcharts.yaml", "helm.cattle.io_helmchartconfigs.yaml"];
const folderOf = (sources: string): string => join(sources, `helm-controller-${version}`);
const addressOf = (file: string): string =>
  `https://raw.githubusercontent.com/k3s-io/helm-controller/${version}/pkg/crds/yaml/generated/${file}`;

/** Whether it is a HelmChart or a HelmChartConfig, whose CRDs come with k3s and with no chart. */
export const isForHelmController = ({ apiVersion }: { readonly apiVersion: string }): boolean =>
  apiVersion.startsWith("helm.cattle.io/");

/** Those CRDs, from beside the charts. */
export function readK3sCrds(sources: string): readonly KubernetesObject[] {
  return files.flatMap((file) => {
    const path = join(folderOf(sources), file);
    if (!existsSync(path))
      throw new UserError(`${path} is not there: put ${addressOf(file)} there, or let --pull fetch it with the charts`);
    return objectsIn(readFileSync(path, "utf8"));
  });
}

/** Puts them beside the charts, unless they are there. */
export async function pullK3sCrds(sources: string, get: (url: string) => Promise<Response> = fetch): Promise<void> {
  for (const file of files.filter((one) => !existsSync(join(folderOf(sources), one)))) {
    const response = await get(addressOf(file));
    if (!response.ok) throw new UserError(`${addressOf(file)} answers ${String(response.status)}: try again later`);
    const text = await response.text();
    mkdirSync(folderOf(sources), { recursive: true });
    writeFileSync(join(folderOf(sources), file), text);
  }
}
