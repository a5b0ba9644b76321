/**
 * Snapshots that are gone although one was kept that had arrived before. The store is pruned by that time, not by the one in a name, and
 * a slow server's upload may be overtaken. Both maps give it in seconds: which of the same second goes is not said.
 */
export function goneTooEarly(seen: ReadonlyMap<string, number>, kept: ReadonlyMap<string, number>): readonly string[] {
  const oldest = Math.min(...kept.values());
  return [...seen].filter(([name, arrived]) => !kept.has(name) && arrived > oldest).map(([name]) => name);
}

/** Schedules: never in the time of a test, and often enough, where a minute takes two seconds. */
export const [seldom, often] = ["0 0 29 2 *", "*/2 * * * *"];
