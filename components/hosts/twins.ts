/** The machine that keeps an id that another one has, too. */
export interface Twin {
  readonly node: string;
  readonly id: string;
}

/**
 * The machines that need a new machine id, each with the one that keeps it: a member of the cluster, or else the first.
 * @param printed the output of `identify.sh`, by node.
 */
export function findTwins(printed: Readonly<Record<string, string>>): Readonly<Record<string, Twin>> {
  const machines = Object.entries(printed)
    .flatMap(([node, text]) => {
      const [, id, state] = /^([0-9a-f]{32}) (node|new)$/m.exec(text) ?? [];
      return id === undefined ? [] : [{ node, id, joined: state === "node" }];
    })
    .sort((a, b) => Number(b.joined) - Number(a.joined));
  return Object.fromEntries(
    machines.flatMap(({ node, id }) => {
      const keeper = machines.find((other) => other.id === id)?.node ?? node;
      return keeper === node ? [] : [[node, { node: keeper, id }]];
    }),
  );
}
