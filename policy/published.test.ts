/** The rules on files that were not written for them: the default values of published charts. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { chartsDirectory } from "../tests/kits/proofs/chart-data.ts";
import { evaluate } from "./evaluate.ts";
import { resource } from "./fixtures/resources.ts";
import { releaseType } from "./resource.ts";

const read = (...path: readonly string[]): unknown => parse(readFileSync(join(...path), "utf8"), { uniqueKeys: false });
const expected = read(import.meta.dirname, "fixtures/published.yaml") as Readonly<Record<string, readonly string[]>>;

describe("the values that charts are published with", () => {
  for (const [chart, violations] of Object.entries(expected)) {
    it(`${chart}: ${violations.length} violations`, function () {
      // They are not part of the project: ISTHMUS_CHARTS names a folder with them.
      if (chartsDirectory === undefined) this.skip();
      const values = read(chartsDirectory, chart, "values.yaml");
      const { failures } = evaluate([resource(releaseType, chart, { name: chart, chart, version: "1.0.0", values })]);
      const found = failures.map(
        ({ rule, message }) => `${rule} ${/: (?:image |values\.)?(\S+)/.exec(message)?.[1] ?? ""}`,
      );
      assert.deepEqual(found, violations);
    });
  }
});
