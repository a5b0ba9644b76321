import { unique } from "@isthmus/core";

interface Message {
  readonly level: "info" | "warn";
  readonly text: string;
}

/** By how many milliseconds a host's clock may lag: what the preflight of k3s allows. */
const clockSkew = 10_000;

/**
 * What to show of the output of `prepare.sh`. The state keeps that output, so changes and warnings are shown only by the run that
 * caused them; differences are shown until the host is looked at again.
 * @param startedAt when this run began, in milliseconds since the epoch.
 */
export function reportOf(node: string, printed: string, startedAt: number): readonly Message[] {
  const lines = (kind: string): readonly string[] =>
    unique(printed.split("\n").flatMap((line) => (line.startsWith(`${kind}: `) ? [line.slice(kind.length + 2)] : [])));
  const list = (level: Message["level"], title: string, items: readonly string[]): Message[] =>
    items.length === 0 ? [] : [{ level, text: [title, ...items].join("\n  - ") }];
  const [finished = ""] = lines("finished");
  const differences = list("warn", `${node} differs from \`prepare\`, as of ${finished}:`, lines("differs"));
  if (Date.parse(finished) < startedAt - clockSkew) return differences;
  return [
    ...differences,
    ...list("info", `${node} was prepared:`, lines("changed")),
    ...lines("warning").map((text): Message => ({ level: "warn", text: `${node} ${text}` })),
  ];
}
