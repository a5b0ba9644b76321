/**
 * Stryker's test runner for `policy/`. Its own runner for Mocha cannot load ES modules again, so it would start a process for each
 * mutant in a rule's definition, and keep caches that one mutant filled for the next (decision 0054).
 */
import { readFileSync, writeFileSync } from "node:fs";
import { basename, dirname } from "node:path";
import type { InstrumenterContext } from "@stryker-mutator/api/core";
import { declareClassPlugin, PluginKind } from "@stryker-mutator/api/plugin";
import {
  determineHitLimitReached,
  DryRunStatus,
  TestStatus,
  toMutantRunResult,
  type DryRunResult,
  type MutantRunOptions,
  type MutantRunResult,
  type TestResult,
  type TestRunner,
} from "@stryker-mutator/api/test-runner";
import fc from "fast-check";
import Mocha from "mocha";
import { bundleTests, type TestBundle } from "./test-bundle.ts";

/** Tests that take too long to run for each mutant say so in their title. Without them the score can only be lower. */
const slow = "@slow";

/** These run every rule and look at few answers, so they run only for mutants in their own folder. */
const ofAllRules = "policy/evaluate.test.ts";

/** A test, as the first run found it. */
interface Known {
  readonly id: string;
  readonly file: string;
  readonly ms: number;
  /** The mutated files whose code it ran. */
  readonly covers: readonly string[];
}

/** In the sandbox: Stryker starts another process after a mutant that never ends. */
const knownFile = "known-tests.json";

const stryker = ((globalThis as { __stryker__?: InstrumenterContext }).__stryker__ ??= {});

class PolicyRunner implements TestRunner {
  private readonly bundle: Promise<TestBundle> = bundleTests(process.cwd());
  private known: readonly Known[] | undefined;

  capabilities() {
    return { reloadEnvironment: true };
  }

  async init(): Promise<void> {
    // The same inputs for each mutant, and no search for the smallest one that fails.
    fc.configureGlobal({ seed: 1, endOnFailure: true });
    await this.bundle;
  }

  async dryRun(): Promise<DryRunResult> {
    const { fresh, fileOfMutant } = await this.bundle;
    const tests: TestResult[] = [];
    for (const file of Object.keys(fresh())) tests.push(...(await runFile(file, fresh(), (id) => !id.includes(slow))));
    const { mutantCoverage = { static: {}, perTest: {} } } = stryker;
    const known = tests.map(({ id, fileName = "", timeSpentMs }): Known => {
      const covers = Object.keys(mutantCoverage.perTest[id] ?? {}).map((mutant) => fileOfMutant.get(mutant) ?? "");
      return { id, file: fileName, ms: timeSpentMs, covers: [...new Set(covers)] };
    });
    writeFileSync(knownFile, JSON.stringify(known));
    return { status: DryRunStatus.Complete, tests, mutantCoverage };
  }

  async mutantRun({ activeMutant, testFilter, hitLimit }: MutantRunOptions): Promise<MutantRunResult> {
    const { fresh, fileOfMutant } = await this.bundle;
    this.known ??= JSON.parse(readFileSync(knownFile, "utf8")) as Known[];
    const chosen = testsFor(fileOfMutant.get(activeMutant.id) ?? "", this.known, testFilter);
    const ids = new Set(chosen.map(({ id }) => id));
    Object.assign(stryker, { activeMutant: activeMutant.id, hitLimit, hitCount: 0 });
    const loaders = fresh();
    const tests: TestResult[] = [];
    for (const file of quickestFirst(chosen)) {
      tests.push(...(await runFile(file, loaders, (id) => ids.has(id))));
      if (tests.some(({ status }) => status === TestStatus.Failed)) break;
    }
    const endless = determineHitLimitReached(stryker.hitCount, hitLimit);
    return toMutantRunResult(endless ?? { status: DryRunStatus.Complete, tests });
  }
}

/** Stryker knows which tests run a mutant, unless it runs while its file loads: then they are those that use or name the file. */
function testsFor(file: string, all: readonly Known[], covering: readonly string[] | undefined): readonly Known[] {
  const ids = new Set(covering);
  const known = dirname(file) === "policy" ? all : all.filter((test) => test.file !== ofAllRules);
  if (covering !== undefined) return known.filter(({ id }) => ids.has(id));
  const near = known.filter(({ id, covers }) => covers.includes(file) || id.includes(basename(file, ".ts")));
  return near.length > 0 ? near : known;
}

function quickestFirst(tests: readonly Known[]): readonly string[] {
  const times = new Map<string, number>();
  for (const { file, ms } of tests) times.set(file, (times.get(file) ?? 0) + ms);
  return [...times].sort(([, a], [, b]) => a - b).map(([file]) => file);
}

/** Runs the wanted tests of a file, up to the first that fails. A file that cannot be loaded is a failed test. */
async function runFile(
  file: string,
  loaders: ReturnType<TestBundle["fresh"]>,
  wanted: (id: string) => boolean,
): Promise<readonly TestResult[]> {
  const mocha = new Mocha({ bail: true, timeout: 0, reporter: Silent });
  const results: TestResult[] = [];
  const facts = (id: string, timeSpentMs = 0) => ({ id, name: id, fileName: file, timeSpentMs });
  const failed = (id: string, error: unknown) =>
    results.push({ ...facts(id), status: TestStatus.Failed, failureMessage: String(error).slice(0, 500) });
  const idOf = (test: Mocha.Runnable) => `${file}: ${test.fullTitle()}`;
  delete stryker.currentTestId;
  mocha.suite.emit("pre-require", globalThis, file, mocha);
  try {
    loaders[file]?.();
  } catch (error) {
    failed(file, error);
    return results;
  }
  keepOnly(mocha.suite, (test) => wanted(idOf(test)));
  await new Promise((resolve) =>
    mocha
      .run(resolve)
      .on("test", (test) => (stryker.currentTestId = idOf(test)))
      .on("pass", (test) => results.push({ ...facts(idOf(test), test.duration), status: TestStatus.Success }))
      .on("fail", (test, error) => failed(idOf(test), error)),
  );
  mocha.dispose();
  return results;
}

function keepOnly(suite: Mocha.Suite, wanted: (test: Mocha.Test) => boolean): void {
  suite.tests = suite.tests.filter(wanted);
  for (const inner of suite.suites) keepOnly(inner, wanted);
}

class Silent extends Mocha.reporters.Base {}

export const strykerPlugins = [declareClassPlugin(PluginKind.TestRunner, "policy", PolicyRunner)];
