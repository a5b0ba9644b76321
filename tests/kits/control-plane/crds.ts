import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { isRecord, listAt, objectsIn, textAt, type KubernetesObject } from "../../../cli/lib/charts/kubernetes.ts";
import { isForHelmController } from "../../../cli/lib/charts/validity/k3s-crds.ts";
import { installedFolder } from "../../services/installed.ts";
import { crdFiles, isLeftOut } from "../proofs/chart-data.ts";
import type { Api } from "./api.ts";

/** Whether the CRDs of the Gateway API are at hand. */
export const withGateway = !isLeftOut("traefik-crds");

/** Whether a CRD of its kind can be had here. */
export const isDefinable = ({ apiVersion }: KubernetesObject): boolean =>
  withGateway || !apiVersion.startsWith("gateway.networking.k8s.io/");

/** What `requireAll` asks for where the CRDs that come from Go modules are not there. */
export const crdsMissing = (): readonly string[] =>
  (["helm-controller", "tigera-operator"] as const)
    .filter((name) => !existsSync(installedFolder(name)))
    .map((name) => `the CRDs of ${name}: bash tests/control-plane/install.sh`);

/** k3s brings them, and no chart. */
function k3sCrdFiles(): readonly string[] {
  const folder = installedFolder("helm-controller");
  return readdirSync(folder).map((file) => join(folder, file));
}

const kindOf = (apiVersion: string, kind: string): string => `${apiVersion.split("/")[0] ?? ""}/${kind}`;

/** The definitions of the kinds that objects are of, from the data of the charts (`ISTHMUS_CHARTS`) and from k3s. */
export function definitionsOf(objects: readonly KubernetesObject[]): readonly KubernetesObject[] {
  const wanted = new Set(objects.map(({ apiVersion, kind }) => kindOf(apiVersion, kind)));
  const found = new Map<string, KubernetesObject>();
  for (const file of [...crdFiles(), ...(objects.some(isForHelmController) ? k3sCrdFiles() : [])]) {
    const text = readFileSync(file, "utf8");
    // Reading all of them as YAML takes half a minute.
    if (![...wanted].some((one) => text.includes(`kind: ${one.split("/")[1] ?? ""}`))) continue;
    for (const object of objectsIn(text)) {
      const { group, names } = isRecord(object["spec"]) ? object["spec"] : {};
      const kind = kindOf(String(group), textAt(names, "kind") ?? "");
      if (wanted.has(kind) && !found.has(kind)) found.set(kind, object);
    }
  }
  return [...found.values()];
}

/** Applies definitions and waits until objects of their kinds are taken. */
export async function define(api: Api, definitions: readonly KubernetesObject[]): Promise<void> {
  for (const definition of definitions) await api.apply(definition);
  await established(api, definitions);
}

/** Waits until objects of their kinds are taken. */
export async function established(api: Api, definitions: readonly KubernetesObject[]): Promise<void> {
  const path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  const names = definitions.map(({ metadata }) => metadata.name);
  const deadline = Date.now() + 60_000;
  for (;;) {
    const items = listAt(await api.get(path), "items");
    const taken = items.filter((one) =>
      listAt(one, "status", "conditions").some(({ type, status }) => type === "Established" && status === "True"),
    );
    const ready = new Set(taken.map((one) => textAt(one, "metadata", "name")));
    const left = names.filter((name) => !ready.has(name));
    if (left.length === 0) return;
    if (Date.now() > deadline) throw new Error(`never established: ${left.join(", ")}`);
    await sleep(300);
  }
}
