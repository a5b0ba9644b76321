"use strict";
const parallel = require("./tests/parallel.cjs");

const folders = [
  "config",
  "plan",
  "components",
  "policy",
  "program",
  "cli",
  "tools",
  "tests/charts",
  "tests/kits/failures",
];
const longestFirst = [
  "cli/isthmus.test.ts",
  "config/fixtures.test.ts",
  "config/canaries.test.ts",
  "tools/examples/examples.test.ts",
  "cli/lib/diff/cases.test.ts",
  "components/k3s/scripts/scripts.test.ts",
  "components/remote/ssh.test.ts",
  "cli/lib/diff/revision/compared.test.ts",
  "components/availability/answer/brute-force.test.ts",
  "config/mutations.test.ts",
];

// The limit ends what hangs, and measures nothing: on a new machine these tests share two cores with the builds of other programs.
module.exports = { ...parallel(folders, longestFirst), timeout: 90_000 };
