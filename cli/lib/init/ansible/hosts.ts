import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { split } from "shlex";
import { parseDocument } from "yaml";
import { isRecord, mapAt } from "../../charts/kubernetes.ts";
import { UsageError } from "../../exit.ts";
import { Groups, type Host, type Variables } from "./groups.ts";

/** An Ansible inventory, with what `group_vars` and `host_vars` beside it add. */
export interface Inventory {
  readonly hosts: ReadonlyMap<string, Host>;
  /** Files of variables that Ansible Vault has encrypted: they were not read. */
  readonly encrypted: readonly string[];
}

/** How everything begins that Ansible Vault has encrypted. */
export const vaultHeader = "$ANSIBLE_VAULT";

/**
 * Reads an inventory in YAML or INI; tests/services/ansible.test.ts compares the result with Ansible's own.
 * @throws {UsageError} if a file cannot be understood. The message quotes nothing of it: inventories hold tokens.
 */
export function readHosts(file: string): Inventory {
  const text = readFileSync(file, "utf8").replace(/^\uFEFF/, "");
  const groups = /^\[[\w:.-]+\]\s*([#;].*)?$/m.test(text) ? groupsOfIni(text, file) : groupsOfYaml(text, file);
  const encrypted = new Set<string>();
  const hosts = groups.hosts((folder, name) => {
    const stated = variableFiles(join(dirname(file), folder, name)).flatMap((path) => {
      const content = readFileSync(path, "utf8");
      if (content.startsWith(vaultHeader)) encrypted.add(path);
      return Object.entries(mapAt(readYaml(content, path)));
    });
    return Object.fromEntries(stated);
  });
  return { hosts, encrypted: [...encrypted] };
}

/** Reads YAML as Ansible does: `yes` is true, and the last of two equal keys wins. */
export function readYaml(text: string, source: string): unknown {
  const document = parseDocument(text, { version: "1.1", uniqueKeys: false });
  const [error] = document.errors;
  if (error === undefined) return document.toJS();
  throw new UsageError(`${source} is no YAML: there is a mistake in line ${error.linePos?.[0].line ?? 1}.`);
}

/** The first of these that exists counts: a file or folder of that name, or a file with an ending. */
function variableFiles(path: string): readonly string[] {
  const found = ["", ".yml", ".yaml", ".json"].map((ending) => path + ending).find((one) => existsSync(one));
  if (found === undefined) return [];
  if (!statSync(found).isDirectory()) return [found];
  const names = readdirSync(found).filter((name) => /^[^.~]+$|^[^.].*\.(ya?ml|json)$/.test(name));
  return names.sort().flatMap((name) => variableFiles(join(found, name)));
}

function groupsOfYaml(text: string, file: string): Groups {
  const read = readYaml(text, file);
  if (!isRecord(read))
    throw new UsageError(`${file} is no Ansible inventory: neither groups in YAML nor sections in INI.`);
  const groups = new Groups();
  const visit = (group: string, body: unknown): void => {
    for (const [name, own] of Object.entries(mapAt(body, "hosts"))) groups.addHosts(name, group, mapAt(own));
    groups.addVariables(group, mapAt(body, "vars"));
    for (const [child, inner] of Object.entries(mapAt(body, "children"))) {
      groups.addChild(group, child);
      visit(child, inner);
    }
  };
  for (const [group, body] of Object.entries(read)) visit(group, body);
  return groups;
}

function groupsOfIni(text: string, file: string): Groups {
  const groups = new Groups();
  let [section, kind] = ["ungrouped", "hosts"];
  for (const [index, whole] of text.split(/\r?\n/).entries()) {
    const line = whole.replace(/("[^"]*"|'[^']*')|(?:^|\s)[#;].*$/g, "$1").trim();
    if (line === "") continue;
    const [, name, of] = /^\[([^\]:]+)(?::(\w+))?\]$/.exec(line) ?? [];
    if (name !== undefined) [section, kind] = [name, of ?? "hosts"];
    else if (kind === "children") groups.addChild(section, line);
    else if (kind === "vars") groups.addVariables(section, assigned([line]));
    else {
      const [host = "", ...own] = wordsOf(line, `${file}, line ${index + 1}`);
      groups.addHosts(host, section, assigned(own));
    }
  }
  return groups;
}

/** The words of a line, as a shell splits them. */
export function wordsOf(line: string, source: string): readonly string[] {
  try {
    return split(line);
  } catch {
    throw new UsageError(`${source}: a quote is not closed.`);
  }
}

function assigned(assignments: readonly string[]): Variables {
  const stated = assignments.flatMap((text) => {
    const [, name, value = ""] = /^(\w+)\s*=\s*(.*)$/.exec(text) ?? [];
    const read = /^[1-9]\d*$/.test(value) ? Number(value) : value.replace(/^(["'])(.*)\1$/, "$2");
    return name === undefined ? [] : [[name, read] as const];
  });
  return Object.fromEntries(stated);
}
