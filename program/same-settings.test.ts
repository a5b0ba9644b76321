import assert from "node:assert/strict";
import { isAsWritten } from "./same-settings.ts";

describe("the configuration that the engine gives", () => {
  const written = { vm: { id: 1, rebuild: "2026-11-21" }, tags: ["a"] };
  const withVm = (vm: object) => ({ ...written, vm: { ...written.vm, ...vm } });

  it("is as written where a date came back with a time", () => {
    for (const rebuild of ["2026-11-21", "2026-11-21 00:00:00 +0000 UTC", "2026-11-21T00:00:00Z"])
      assert.equal(isAsWritten(withVm({ rebuild }), written), true, rebuild);
  });

  it("differs by another day, value, key or kind of collection", () => {
    const others = [
      withVm({ rebuild: "2026-11-22T00:00:00Z" }),
      withVm({ rebuild: "2026-11-21-again" }),
      withVm({ id: "1" }),
      withVm({ more: true }),
      { ...written, tags: [] },
      { ...written, tags: { 0: "a" } },
    ];
    for (const given of others) assert.equal(isAsWritten(given, written), false, JSON.stringify(given));
  });
});
