import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { keptFolder } from "../../../policy/charts.ts";
import { policyFile } from "../../../program/policies.ts";
import { Fleet, must } from "../../../tests/kits/engine/harness.ts";
import { repository } from "../../../tests/kits/fleets/two-sites.ts";
import { previewOf, type BenchOptions } from "../preview.ts";
import { writeStackFiles } from "../stack-files.ts";
import { processorTime } from "./processor-time.ts";
import { costOf, type Cost, type Times } from "./result.ts";

/** Previews the default sites, grown to each size, with and without policies. */
export async function benchPolicy({ sizes, rounds, engine }: BenchOptions & { readonly engine: boolean }) {
  const costs: Cost[] = [];
  for (const size of sizes) {
    const times = await inProcess(size, rounds);
    costs.push(costOf({ ...times, engine: engine ? await underEngine(size, rounds) : undefined }));
  }
  return costs;
}

async function inProcess(size: number, rounds: number): Promise<Times> {
  const folder = mkdtempSync(join(tmpdir(), "isthmus-bench-"));
  try {
    const nodes = writeStackFiles(repository, folder, size);
    symlinkSync(join(repository, keptFolder), join(folder, keptFolder));
    const preview = async (config: object): Promise<number> => {
      writeFileSync(join(folder, policyFile), JSON.stringify(config));
      return (await previewOf(folder)).whole.cpuMs;
    };
    return { nodes, inProcess: await least(rounds, { without: { all: "disabled" }, ours: {} }, preview) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function underEngine(size: number, rounds: number): Promise<Times["engine"]> {
  const fleet = Fleet.create({ program: repository });
  try {
    writeStackFiles(fleet.program, fleet.program, size);
    const stack = fleet.stack("site-a");
    await stack.init();
    const packs = {
      without: {},
      empty: { policyPack: join(import.meta.dirname, "empty-pack") },
      ours: { policyPack: join(repository, "policy") },
    };
    // The first run fills caches.
    must(await stack.preview());
    return await least(rounds, packs, (pack) => processorTime(async () => must(await stack.preview(pack))));
  } finally {
    fleet.dispose();
  }
}

/** The least that each variant took. They take turns, so that a busy spell of the machine hits all of them. */
async function least<Name extends string, Variant>(
  rounds: number,
  variants: Readonly<Record<Name, Variant>>,
  measure: (variant: Variant) => Promise<number>,
): Promise<Record<Name, number>> {
  const best: Record<string, number> = {};
  for (let round = 0; round < rounds; round += 1)
    for (const [name, variant] of Object.entries<Variant>(variants))
      best[name] = Math.min(best[name] ?? Infinity, await measure(variant));
  return best;
}
