import assert from "node:assert/strict";
import fc from "fast-check";
import { alone } from "./alone.ts";
import { changesBetween } from "./changes.ts";
import { fitted } from "./fitted.ts";
import type { Changes } from "./schema.ts";
import { documentAfter } from "./testing.ts";
import { toMarkdown } from "./to-markdown.ts";

const nothing = (): Changes => {
  const document = { version: 3, findings: [], sites: {} } as const;
  return changesBetween(document, document);
};

/** As many differences as somebody can make who changes every file. */
const many = (count: number, line: string): Changes["texts"] =>
  Array.from({ length: count }, (_, index) => ({
    of: [{ site: "site-a", what: `ConfigMap ${String(index)}` }],
    added: 40,
    removed: 0,
    lines: Array.from({ length: 40 }, () => `+${line}`),
    leftOut: 0,
  }));

describe("a comment", function () {
  it("is one that GitHub takes, whatever has changed: the ends of long sections are counted", () => {
    const dns = Array.from({ length: 3000 }, (_, index) => ({
      sites: ["site-a"],
      what: `host-${String(index)}`,
      after: "10.0.20.1",
    }));
    const comment = toMarkdown({
      ...nothing(),
      texts: many(200, "x".repeat(150)),
      dns,
      secrets: [{ sites: [], name: "a", for: "b", is: "set" }],
    });
    assert.ok(comment.length < 50_000 && comment.length > 40_000, String(comment.length));
    assert.match(
      comment,
      /- \d+ more are left out here, for lack of room: `npx isthmus diff BASE` tells all\n\n### DNS/,
    );
    assert.match(comment, /### Secrets\n\n- \*\*set\*\* a, for b\n$/);
  });

  it("cuts only what is too long", () => {
    const size = fc.array(fc.integer({ min: 1, max: 500 }), { maxLength: 30 });
    fc.assert(
      fc.property(
        fc.array(size, { minLength: 1, maxLength: 6 }),
        fc.integer({ min: 3000, max: 9000 }),
        (sizes, room) => {
          const sections = sizes.map((items, index) => ({
            title: String(index),
            items: items.map((length) => ({ text: "x".repeat(length) })),
          }));
          const total = (all: readonly { readonly items: readonly { readonly text: string }[] }[]): number =>
            all.flatMap(({ items }) => items).reduce((sum, { text }) => sum + text.length, 0);
          const cut = fitted(sections, { most: room, sizeOf: ({ text }) => text.length, elsewhere: "the log" });
          assert.ok(total(cut) <= room);
          if (total(sections) <= room) assert.deepEqual(cut, sections);
        },
      ),
    );
  });

  it("takes no text of a change for markup, nor lets it end the block that it stands in", () => {
    const comment = toMarkdown({
      ...nothing(),
      texts: many(1, "```\n<script>"),
      dns: [{ sites: ["site-a"], what: "*.home.arpa <img src=x> [a](b)", after: "`10.0.0.1`" }],
    });
    assert.ok(comment.includes("\n````diff\n+```\n<script>"));
    assert.ok(comment.includes("- \\*.home.arpa \\<img src=x\\> \\[a\\](b) at site-a: now leads to `10.0.0.1`\n"));
  });

  it("says why there is nothing to compare with, and what can be said all the same", async () => {
    const comment = toMarkdown(alone(await documentAfter([]), "main has no preview"));
    assert.equal(
      comment.split("\n")[0],
      "**There is nothing to compare with: main has no preview. This is the working tree alone.**",
    );
    assert.match(comment, /\n- site-a: 221 resources, 12 charts\n/);
    assert.match(comment, /\n- any site: 12 need manual action, 4 degraded, 8 unaffected\n/);
  });
});
