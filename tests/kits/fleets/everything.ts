/** The two default sites on larger machines, with every service of the catalogue that can run beside the others. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Document, parse } from "yaml";
import { isRecord } from "../../../cli/lib/charts/kubernetes.ts";
import type { FleetPlan } from "../../../plan/plans.ts";
import { fleetOrRefuse } from "../../../plan/stack-files.ts";
import { repository } from "./two-sites.ts";

const sites = [
  { name: "site-a", other: "site-b", letter: "a", network: "10.0.20" },
  { name: "site-b", other: "site-a", letter: "b", network: "10.1.20" },
] as const;

/** The secrets that its services need beside those of the default sites. */
export const moreSecrets = [
  "appsKey",
  "beszelPassword",
  "filesPassword",
  "mailPassword",
  "piholePassword",
  "proxmoxMetricsToken",
  "proxyPassword",
  "shopKey",
] as const;

/** Writes its stack files into a folder. `without`: instances that site A does not have. */
export function writeEverything(folder: string, without: readonly string[] = []): void {
  cpSync(join(repository, "Pulumi.yaml"), join(folder, "Pulumi.yaml"));
  cpSync(join(repository, "examples/ha-pi-proxmox/apps/reader.yaml"), join(folder, "reader.yaml"));
  for (const site of sites) {
    const file = `Pulumi.${site.name}.yaml`;
    const added = { config: { "isthmus:site": { ...machines(site), services: services(site) } } };
    const document = new Document(merged(parse(readFileSync(join(repository, file), "utf8")), added));
    for (const instance of site.name === "site-a" ? without : [])
      document.deleteIn(["config", "isthmus:site", "services", instance]);
    writeFileSync(join(folder, file), document.toString());
  }
}

/** Its plan. */
export function planEverything(without: readonly string[] = []): FleetPlan {
  const folder = mkdtempSync(join(tmpdir(), "isthmus-everything-"));
  try {
    writeEverything(folder, without);
    return fleetOrRefuse(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

type Site = (typeof sites)[number];

function machines({ letter }: Site) {
  const three = (prefix: string, make: () => object) =>
    Object.fromEntries([1, 2, 3].map((number) => [`${prefix}-${number}`, make()]));
  const agents = three(`k3s-${letter}-agent`, () => ({ vm: { cores: 16, memory: "48Gi", data: { size: "2Ti" } } }));
  return {
    hosts: three(`pve-${letter}`, () => ({ cores: 32, memory: "128Gi" })),
    nodes: merged(agents, {
      [`k3s-${letter}-server-1`]: { vm: { data: { size: "1Ti", mountPath: "/mnt/hdd" } } },
      [`k3s-${letter}-agent-1`]: { labels: { "nvidia.com/gpu.present": "true" } },
    }),
  };
}

function services({ name, other, letter, network }: Site): unknown {
  const text = readFileSync(join(import.meta.dirname, "everything.yaml"), "utf8")
    .replaceAll("$SITE", name)
    .replaceAll("$OTHER", other)
    .replaceAll("$SERVER", `k3s-${letter}-server-1`)
    .replaceAll("$NET", network);
  return merged(parse(text), name === "site-b" ? { harbor: { follows: { site: other } } } : {});
}

function merged(base: unknown, added: unknown): unknown {
  if (!isRecord(base) || !isRecord(added)) return added;
  return { ...base, ...Object.fromEntries(Object.entries(added).map(([key, one]) => [key, merged(base[key], one)])) };
}
