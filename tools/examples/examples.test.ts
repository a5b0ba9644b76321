import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { execa } from "execa";
import { parse } from "yaml";
import { exampleFolder, exampleNames } from "../../cli/lib/examples.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { plannedDocument } from "../../cli/lib/preview/document.ts";
import { readFiles } from "./files.ts";
import { unproven } from "./proof.ts";
import { readRows } from "./rows.ts";

/** What the documents of these homelabs name, where it is at hand: beside the charts. */
const list = join(process.env["ISTHMUS_CHARTS"] ?? "", "../seed-systems.yaml");

const mandatory = <Each extends { readonly enforcement: string }>(failures: readonly Each[]): readonly Each[] =>
  failures.filter(({ enforcement }) => enforcement === "mandatory");

describe("examples", function () {
  // Each row is taken away once, and all is planned again.
  this.timeout(600_000);

  for (const name of exampleNames) {
    describe(name, () => {
      it("keeps every policy", () => {
        for (const [site, { policy }] of Object.entries(plannedDocument(fleetOrRefuse(exampleFolder(name))).sites))
          assert.deepEqual(mandatory(policy.failures), [], site);
      });

      it("is previewed by the command that its page names", async () => {
        const command = join(import.meta.dirname, "../../cli/isthmus.js");
        const { exitCode, stderr } = await execa(process.execPath, [command, "preview", "--example", name], {
          reject: false,
        });
        assert.equal(exitCode, 0, stderr);
      });

      it("shows each row that it says is done, by the lines that it names", () => {
        assert.deepEqual(unproven(readRows(name), readFiles(exampleFolder(name))), []);
      });

      it("has a row for everything that its document names, and differs where it may", function () {
        if (process.env["ISTHMUS_CHARTS"] === undefined || !existsSync(list)) this.skip();
        const named =
          (parse(readFileSync(list, "utf8")) as Record<string, Record<string, { differs?: true }>>)[name] ?? {};
        const rows = readRows(name);
        assert.deepEqual(Object.keys(rows).sort(), Object.keys(named).sort());
        const differing = Object.entries(rows).filter(([, row]) => "differs" in row && row.differs !== undefined);
        assert.deepEqual(
          differing.filter(([row]) => named[row]?.differs !== true).map(([row]) => row),
          [],
        );
      });
    });
  }
});
