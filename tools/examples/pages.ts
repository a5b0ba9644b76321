import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { exampleFolder, exampleNames } from "../../cli/lib/examples.ts";
import { fleetFile } from "../../config/files.ts";
import { alignedTable } from "../generate/markdown-table.ts";
import { betweenMarks } from "../generate/marks.ts";
import { doneRows, readRows, type Rows } from "./rows.ts";

/** Each example's page with its rows as a table, by the page's path. */
export const examplePages = (): [string, string][] =>
  exampleNames.map((name) => {
    const page = readFileSync(join(exampleFolder(name), "README.md"), "utf8");
    return [`examples/${name}/README.md`, withRows(page, readRows(name))];
  });

/** A page with its table of rows. */
export function withRows(page: string, rows: Rows): string {
  const table = alignedTable(
    ["", "what is asked for", "done"],
    Object.entries(rows).map(([name, row]) => [`**${name}**`, row.says, verdictOf(row)]),
  );
  return betweenMarks(page, "rows", `${done(rows)} are done.\n\n${table}`);
}

function verdictOf(row: Rows[string]): string {
  if ("shows" in row) return row.differs === undefined ? "✔" : `✔ ${row.differs}`;
  return "by" in row ? `not in the stack files: ${row.by}` : `not yet: ${row["waits-for"]}`;
}

/** The README with every example, and how much of its homelab can be said. */
export function withExamples(readme: string): string {
  const all = exampleNames.map((name) => ({ name, rows: readRows(name) }));
  const table = alignedTable(
    ["example", "homelab", "done"],
    [
      ...all.map(({ name, rows }) => [`[${name}](examples/${name}/README.md)`, descriptionOf(name), done(rows)]),
      ["all", "", done(Object.fromEntries(all.flatMap(({ name, rows }) => prefixed(name, rows))))],
    ],
  );
  return betweenMarks(readme, "examples", table);
}

const prefixed = (example: string, rows: Rows) =>
  Object.entries(rows).map(([name, row]) => [`${example}/${name}`, row] as const);

const done = (rows: Rows): string => `${String(doneRows(rows).size)} of ${String(Object.keys(rows).length)}`;

function descriptionOf(example: string): string {
  const file = parse(readFileSync(join(exampleFolder(example), fleetFile), "utf8")) as {
    readonly description?: string;
  };
  return file.description ?? "";
}
