"use strict";
const { readdirSync } = require("node:fs");
const { join } = require("node:path");

const root = join(__dirname, "..");

/**
 * Mocha's settings for tests of which two files at a time run, each in a process that is not shared at that moment. Each file
 * shows its results when it has ended; `--no-parallel` shows each test, in turn. Files that are named on the command line run alone.
 * @param folders where the files are, from the project's own folder
 * @param longestFirst files that take longest, so that nothing is waited for alone at the end
 * @param left files that do not run, unless they are named
 */
module.exports = function parallel(folders, longestFirst, left = []) {
  // The processes that run the files know nothing of this command line.
  if (process.argv.includes("--full")) process.env.ISTHMUS_FULL = "1";
  const someAreNamed = process.argv.slice(2).some((argument) => argument.endsWith(".test.ts"));
  const all = folders.flatMap(testsIn);
  const missing = [...longestFirst, ...left].filter((file) => !all.includes(file));
  if (missing.length > 0) throw new Error(`there is no ${missing.join(", ")}: take it out of .mocharc.cjs`);
  return {
    "node-option": ["import=tsx"],
    require: [join(root, "tests/kits/before-tests.ts")],
    spec: someAreNamed
      ? []
      : [...new Set([...longestFirst, ...all])].filter((file) => !left.includes(file)).map((file) => join(root, file)),
    parallel: true,
    jobs: 2,
    "forbid-only": true,
    reporter: join(root, "tools/ci/reporter.cjs"),
  };
};

const testsIn = (folder) =>
  readdirSync(join(root, folder), { recursive: true })
    .filter((file) => file.endsWith(".test.ts") && !file.includes("node_modules"))
    .sort()
    .map((file) => join(folder, file));
