/**
 * Mutation tests of `policy/`: Stryker spoils the code in one place at a time, and the tests have to notice.
 * `npm run mutation -- --full | --since REVISION | --latest COUNT | FILE...` fails below 90 %.
 */
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { Stryker } from "@stryker-mutator/core";
import { everything, rulesOf } from "./chosen.ts";

const { values, positionals } = parseArgs({
  options: { full: { type: "boolean" }, since: { type: "string" }, latest: { type: "string" } },
  allowPositionals: true,
});

function changedRules(...git: readonly string[]): readonly string[] {
  const files = execFileSync("git", [...git, "--name-only", "--", "policy/rules"], { encoding: "utf8" });
  return rulesOf(files.split("\n")).filter((file) => existsSync(file));
}

function chosen(): readonly string[] {
  if (values.full === true) return everything;
  if (values.since !== undefined) return changedRules("diff", values.since);
  if (values.latest !== undefined) return changedRules("log", "--format=").slice(0, Number(values.latest));
  if (positionals.length > 0) return positionals;
  throw new Error("say what to mutate: --full, --since REVISION, --latest COUNT, or files");
}

const mutate = [...chosen()];
const kept = "node_modules/.cache/stryker";

if (mutate.length === 0) console.log("No rule has changed.");
else {
  // Below the threshold it sets this process's exit code.
  await new Stryker({
    mutate,
    thresholds: { high: 95, low: 90, break: 90 },
    testRunner: "policy",
    plugins: [join(import.meta.dirname, "runner.ts")],
    testRunnerNodeArgs: ["--import", "tsx"],
    checkerNodeArgs: ["--import", "tsx"],
    coverageAnalysis: "perTest",
    concurrency: 1,
    ignorePatterns: ["/*", "!/policy"],
    disableTypeChecks: false,
    // A mutant that runs out of time counts as noticed, so a busy machine must not be enough for that.
    timeoutMS: 30_000,
    tempDirName: `${kept}/sandboxes`,
    reporters: ["progress-append-only", "clear-text", "html"],
    clearTextReporter: { reportTests: false, logTests: false, reportMutants: values.full !== true },
    htmlReporter: { fileName: `${kept}/report.html` },
    warnings: false,
  }).runMutationTest();
}
