import assert from "node:assert/strict";
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { listAt, mapAt } from "../../cli/lib/charts/kubernetes.ts";
import { commandOf, type Ran } from "../kits/pods/pod.ts";
import { whenFull } from "./backup-suite.ts";
import { madeAt } from "./barman.ts";
import { giveAll } from "./process.ts";

/** A real archive of a cluster that was made at `time`, and how programs are run beside it. */
interface Archived {
  readonly time: Date;
  readonly endpoint: string;
  readonly files: readonly string[];
  /** The folder of PostgreSQL's programs. */
  readonly bin: string;
  readonly work: string;
  readonly run: (program: string, args: readonly string[]) => Promise<Ran>;
}

/** The rendered containers, one after the other, with this machine's programs. `between` may damage what the first fetched. */
async function restoreTest(archived: Archived, told: object = {}, between?: (work: string) => void): Promise<string> {
  const { time, endpoint, bin, work, run } = archived;
  const { test } = madeAt(time, { backup: { test: {} } }, { endpoint });
  const pod = mapAt(test, "spec", "jobTemplate", "spec", "template", "spec");
  rmSync(work, { recursive: true, force: true });
  mkdirSync(work);
  giveAll(work);
  let said = "";
  for (const step of [...listAt(pod, "initContainers"), ...listAt(pod, "containers")]) {
    if (step["name"] === "replay") between?.(work);
    const stated = listAt(step, "env").flatMap((one) => ("value" in one ? [[one["name"], one["value"]]] : []));
    const here = Object.entries({ PATH: `${bin}:/usr/bin`, ENDPOINT: endpoint, WORK: work, TMPDIR: work, ...told });
    const command = commandOf(step).map((word) => word.replace(/^\/venv/, "/usr"));
    const { code, out } = await run("env", [...[...stated, ...here].map((pair) => pair.join("=")), ...command]);
    said = `exit ${code}: ${out}`;
    if (code !== 0) break;
  }
  return said;
}

const segmentsIn = (work: string): string[] =>
  readdirSync(join(work, "wal"))
    .filter((name) => /^\w{24}\.gz$/.test(name))
    .sort()
    .map((name) => join(work, "wal", name));

export function itPassesItsRestoreTest(archived: () => Archived): void {
  it("its restore test passes, and leaves the archive as it is", async () => {
    const before = archived().files;
    assert.match(await restoreTest(archived()), /^exit 0: Restored main-20261224-105107 up to 0{7}1/);
    assert.deepEqual(archived().files, before);
  });

  it("its restore test fails for a log that breaks off, although PostgreSQL starts", async () => {
    const truncate = (work: string) => {
      const last = segmentsIn(work).at(-1) ?? "";
      writeFileSync(last, readFileSync(last).subarray(0, 200));
    };
    assert.match(await restoreTest(archived(), {}, truncate), /^exit 1: [^]*breaks off before its last segment/);
  });

  whenFull("its restore test fails for a changed page, a lost log, an empty archive and a stale one", async () => {
    const changePage = (work: string) => {
      // pg_proc of template1, which recovery does not read.
      const table = join(work, "data/base/1/1255");
      writeFileSync(table, readFileSync(table).fill("rot", 8000, 8100));
    };
    const loseLog = (work: string) => {
      rmSync(segmentsIn(work)[0] ?? "");
    };
    assert.match(await restoreTest(archived(), {}, changePage), /^exit 1: [^]*is not what was written/);
    assert.match(await restoreTest(archived(), {}, loseLog), /^exit 1: [^]*does not start from the archive/);
    assert.match(await restoreTest(archived(), { ARCHIVE: "another" }), /^exit 1: .*has no complete base backup/);
    assert.match(await restoreTest(archived(), { RPO_SECONDS: 0 }), /^exit 1: .*is 0 hours old/);
    assert.match(await restoreTest(archived(), { AWS_SECRET_ACCESS_KEY: "revoked" }), /^exit 1: [^]*cannot be read/);
  });
}
