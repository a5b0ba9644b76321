"use strict";
const parallel = require("../parallel.cjs");

/** The longest files take turns by day: together they take longer than all others. `--full` runs every one. */
const byDay = [
  ["faults-midway", "kills", "preparation-time", "witness"],
  ["restore", "restore-s3", "airgap"],
  ["faults", "adoption", "preparation-faults"],
  ["maintenance", "fault-matrix", "fault-matrix-agents", "fault-matrix-verbs"],
].map((names) => names.map((name) => `tests/hosts/scenarios/${name}.test.ts`));
const days = Math.floor(Date.now() / 86_400_000);
const today = byDay[days % byDay.length];
const isFull = process.argv.includes("--full") || process.env.ISTHMUS_FULL === "1";
const others = isFull ? [] : byDay.flat().filter((file) => !today.includes(file));
if (others.length > 0) {
  const names = others.map((file) => file.replace(/^.*\/|\.test\.ts$/g, ""));
  console.log(`  not today, but with --full: ${names.join(", ")}`);
}

module.exports = {
  ...parallel(
    ["tests/hosts", "tests/kits/lab", "tests/kits/k3s"],
    [...(isFull ? byDay.flat() : today), "tests/hosts/scenarios/life.test.ts"],
    others,
  ),
  jobs: 3,
  slow: 20_000,
  timeout: 120_000,
};
