/** Proxmox' access control for one user: https://pve.proxmox.com/pve-docs/chapter-pveum.html#pveum_permission_management */
import { readFileSync } from "node:fs";
import { join } from "node:path";

/** The `pveum` lines of the guides. */
export const guideLines = (): string[] =>
  ["proxmox.md", "proxmox-operations.md"].flatMap(
    (page) => readFileSync(join(import.meta.dirname, "../../../docs/guide", page), "utf8").match(/^pveum .*/gm) ?? [],
  );

/** The privileges on a path after these lines, each with whether it propagates. Roles on a deeper path replace inherited ones. */
export function privilegesOn(lines: readonly string[], path: string): Record<string, number> {
  const script = lines.join("\n");
  const roles = [...script.matchAll(/pveum role add (\w+) --privs "(.*?)"/g)];
  const entries = [...script.matchAll(/pveum acl modify (\S+) --users isthmus@pve --roles (\S+)( --propagate 0)?/g)]
    .map(([, at = "", names = "", stays]) => ({ at, names: names.split(","), propagates: stays === undefined }))
    .filter(({ at, propagates }) => at === path || (propagates && path.startsWith(at.replace(/\/?$/, "/"))));
  const deepest = Math.max(...entries.map(({ at }) => at.length));
  return Object.fromEntries(
    entries
      .filter(({ at }) => at.length === deepest)
      .flatMap(({ names, propagates }) =>
        roles
          .filter(([, name = ""]) => names.includes(name))
          .flatMap(([, , privileges = ""]) => privileges.split(" ").map((one) => [one, Number(propagates)])),
      ),
  );
}
