import assert from "node:assert/strict";
import { itFits } from "../../../../tests/kits/proofs/service-proof.ts";
import { contextOf } from "../../../../tests/kits/proofs/site-facts.ts";
import { reloader } from "./definition.ts";

const watching = (...namespaces: string[]) => contextOf(reloader, { args: { namespaces } });

describe("reloader", () => {
  itFits(reloader, { usual: () => watching("vault") });

  it("refuses a namespace in which Helm could not create its role", () => {
    assert.deepEqual(
      reloader.check?.(watching("vault", "shop")).map(({ problem }) => problem),
      ['no service of site-a has the namespace "shop"'],
    );
  });
});
