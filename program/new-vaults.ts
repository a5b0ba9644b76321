import type { KeptLines } from "./kept-lines.ts";

/** What to tell about each Vault that opens with a key that it never had: it was initialised again, and has lost its secrets. */
export function newVaults(keysBefore: KeptLines, keysNow: KeptLines): readonly string[] {
  const lines = (text: string): string[] => text.split("\n").filter((line) => line !== "");
  return Object.entries(keysBefore).flatMap(([instance, before]) => {
    const [known, now] = [lines(before), lines(keysNow[instance] ?? "")];
    if (known.length === 0 || now.length === 0 || now.some((key) => known.includes(key))) return [];
    return [
      `${instance} has a new unseal key. Unless you changed that yourself, it is a new, EMPTY Vault, without the secrets of the former one. ` +
        `Restore its last snapshot (below vault/${instance}/ in the backup store) before you write to this one: docs/guide/restore.md#restore-vault`,
    ];
  });
}
