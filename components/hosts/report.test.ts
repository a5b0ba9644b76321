import assert from "node:assert/strict";
import { reportOf } from "./report.ts";

describe("the report of a preparation", () => {
  const finished = "2026-01-01T12:00:00Z";
  const texts = (printed: string, later: number) =>
    reportOf("pi", `${printed}\nfinished: ${finished}`, Date.parse(finished) + later).map(({ text }) => text);

  it("shows changes and warnings once, in the run that caused them", () => {
    const printed = "warning: is small\nchanged: mount /data\nwarning: is small";
    assert.deepEqual(texts(printed, -60_000), ["pi was prepared:\n  - mount /data", "pi is small"]);
    assert.deepEqual(texts(printed, 60_000), []);
  });

  it("shows differences in later runs, too, with their date", () => {
    assert.deepEqual(texts("differs: would mount /data", 60_000), [
      `pi differs from \`prepare\`, as of ${finished}:\n  - would mount /data`,
    ]);
  });
});
