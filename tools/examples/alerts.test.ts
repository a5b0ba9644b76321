import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { execaSync } from "execa";
import { parse, stringify } from "yaml";
import { z } from "zod";
import { claimsOf } from "@isthmus/core";
import { exampleFolder, exampleNames } from "../../cli/lib/examples.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";

const hasPromtool = execaSync("promtool", ["--version"], { reject: false }).exitCode === 0;

/** `alerts.yaml` of an example: for each alert that it claims, what is measured, and when it has to fire. */
const alertsSchema = z.record(
  z.string(),
  z.strictObject({ series: z.record(z.string(), z.string()), quiet: z.string(), fires: z.string() }),
);

const alertsIn = (example: string) => {
  const { sites } = fleetOrRefuse(exampleFolder(example));
  const claimed = sites.flatMap(({ services }) =>
    services.flatMap(({ claims }) => claimsOf("metrics", claims).flatMap(({ ask }) => ask.alerts)),
  );
  return [...new Map(claimed.map((one) => [one.alert, one])).values()];
};

/** As many as fire at a time, whatever their labels; nothing where none does. */
const firing = (alert: string, at: string, count: number) => ({
  expr: `count(ALERTS{alertname="${alert}",alertstate="firing"})`,
  eval_time: at,
  exp_samples: count === 0 ? [] : [{ labels: "{}", value: count }],
});

describe("alerts of examples", function () {
  for (const name of exampleNames) {
    const file = join(exampleFolder(name), "alerts.yaml");
    const expected = existsSync(file) ? alertsSchema.parse(parse(readFileSync(file, "utf8"))) : {};

    it(`${name}: each says when it has to fire`, () => {
      assert.deepEqual(
        alertsIn(name)
          .map(({ alert }) => alert)
          .sort(),
        Object.keys(expected).sort(),
      );
    });

    it(`${name}: fire by the real evaluator when they have to, and not before`, function () {
      if (!hasPromtool || Object.keys(expected).length === 0) this.skip();
      const folder = mkdtempSync(join(tmpdir(), "isthmus-alerts-"));
      try {
        const rules = alertsIn(name).map(({ alert, expr, for: after }) => ({ alert, expr, for: after }));
        const tests = Object.entries(expected).map(([alert, { series, quiet, fires }]) => ({
          interval: "1m",
          input_series: Object.entries(series).map(([one, values]) => ({ series: one, values })),
          promql_expr_test: [firing(alert, quiet, 0), firing(alert, fires, 1)],
        }));
        writeFileSync(join(folder, "rules.yaml"), stringify({ groups: [{ name, rules }] }));
        writeFileSync(join(folder, "test.yaml"), stringify({ rule_files: ["rules.yaml"], tests }));
        const run = execaSync("promtool", ["test", "rules", "test.yaml"], { cwd: folder, reject: false, all: true });
        assert.equal(run.exitCode, 0, run.all);
      } finally {
        rmSync(folder, { recursive: true });
      }
    });
  }
});
