import { readFileSync } from "node:fs";
import { join } from "node:path";
import { compile } from "@jmespath-community/jmespath";
import { parse } from "yaml";
import { z } from "zod";
import { fleetFile, siteFile } from "../../config/files.ts";
import { exampleFolder } from "../../cli/lib/examples.ts";

/** Something that stands in a file of an example, and what is written in its place when it is taken away. */
export interface Line {
  readonly file: string;
  /** Down to where `path` begins. */
  readonly root: readonly string[];
  /** Keys with dots between them; in a file of manifests it begins with KIND/NAME. */
  readonly path: string;
  /** Absent: the key goes. */
  readonly instead?: unknown;
}

const line = z
  .record(z.string(), z.unknown())
  .refine((said) => Object.keys(said).filter((key) => key !== "instead").length === 1, "one SITE, fleet or FILE: KEY")
  .transform(({ instead, ...where }): Line => {
    const [place = "", path] = Object.entries(where)[0] ?? [];
    const more = { path: z.string().parse(path), ...(instead === undefined ? {} : { instead }) };
    if (place.endsWith(".yaml")) return { file: place, root: [], ...more };
    return place === "fleet"
      ? { file: fleetFile, root: ["config", "isthmus:fleet", "value"], ...more }
      : { file: siteFile(place), root: ["config", "isthmus:site"], ...more };
  });

const query = z
  .string()
  .refine((text) => {
    try {
      compile(text);
      return true;
    } catch {
      return false;
    }
  }, "a JMESPath expression")
  .refine((text) => !/![\w$"]+\./.test(text), "!(a.b): JMESPath takes !a.b for (!a).b, which is never there");

const done = z.strictObject({
  says: z.string().min(1).describe("What the homelab's document says."),
  shows: query.describe("Asks the document of `preview --json` whether it is there."),
  from: z.array(line).min(1).describe("Without these lines it is not."),
  needs: z.array(z.string()).default([]).describe("Rows without which it cannot be."),
  differs: z.string().min(1).optional().describe("Why it is done in another way than the document's."),
});

const waiting = z.strictObject({
  says: done.shape.says,
  "waits-for": z.string().min(1).describe("What has to be possible first."),
});

/** No preview can show a command or a workflow, so such a row is explained and not ticked. */
const elsewhere = z.strictObject({
  says: done.shape.says,
  by: z.string().min(1).describe("The command, workflow or guide that does it, with a link, and what was never run."),
});

/** `rows.yaml`: everything that the document of a homelab names: done, done outside of the stack files, or waiting. */
export const rowsSchema = z.record(z.string(), z.union([done, elsewhere, waiting])).superRefine((rows, context) => {
  for (const [name, row] of Object.entries(rows))
    for (const other of "needs" in row ? row.needs : [])
      if (!("shows" in (rows[other] ?? {}))) context.addIssue(`${name} needs ${other}, which is no row that is done`);
});

export type Rows = z.output<typeof rowsSchema>;
export type DoneRow = z.output<typeof done>;

/** The rows that are done, by name. */
export const doneRows = (rows: Rows): ReadonlyMap<string, DoneRow> =>
  new Map(Object.entries(rows).flatMap(([name, row]) => ("shows" in row ? [[name, row] as const] : [])));

/** Throws where the file breaks its own rules. */
export function readRows(example: string): Rows {
  const file = join(exampleFolder(example), "rows.yaml");
  const read = rowsSchema.safeParse(parse(readFileSync(file, "utf8")));
  if (read.success) return read.data;
  throw new Error(`${file}:\n${z.prettifyError(read.error)}`);
}
