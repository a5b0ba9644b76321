/** Which files of `policy/` to mutate. Pure. */

/** All of the pack's code. Tests and their fixtures are not code under test. */
export const everything = ["policy/**/*.ts", "!policy/**/*.test.ts", "!policy/fixtures/**"];

/** The rules that changed files belong to, each once and in the same order: a rule changes with its examples and its tests, too. */
export function rulesOf(changed: readonly string[]): readonly string[] {
  const rules = changed.flatMap((file) => /^policy\/rules\/[^/]+\/(?!index\.)[^./]+/.exec(file)?.[0] ?? []);
  return [...new Set(rules)].map((rule) => `${rule}.ts`);
}
