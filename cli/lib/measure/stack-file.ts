/** Reads and edits a stack file that is not valid yet, because it lacks sizes. */
import { UserError } from "@isthmus/core";
import { hostSchema, jumpHostSchema, linuxUser } from "@isthmus/hosts";
import { isMap, isNode, parseDocument } from "yaml";
import { z } from "zod";
import type { MeasuredHost } from "../init/measure.ts";

export const siteRoot = ["config", "isthmus:site"];

const sizeKeys = ["architecture", "cores", "memory", "disk"] as const;

const reachable = z.object({
  ssh: z.object({ user: linuxUser.default("root"), jumpHost: jumpHostSchema.optional() }).prefault({}),
  nodes: z.record(z.string(), z.object({ address: z.string(), machine: hostSchema.loose().optional() })),
});

export interface Unmeasured {
  readonly host: MeasuredHost;
  readonly missing: readonly (typeof sizeKeys)[number][];
}

/** The existing machines of a site that lack a size. A board states all but the disk. */
export function unmeasuredIn(site: unknown, file: string): Unmeasured[] {
  const read = reachable.safeParse(site);
  if (!read.success)
    throw new UserError(`${file} does not say how to reach its machines:\n${z.prettifyError(read.error)}`);
  const { ssh, nodes } = read.data;
  const hop = ({ port, user = ssh.user, hostKey }: z.output<typeof hostSchema>, host: string) => ({
    host,
    port,
    user,
    hostKey,
  });
  const through = ssh.jumpHost && { proxy: hop(ssh.jumpHost, ssh.jumpHost.address) };
  return Object.entries(nodes).flatMap(([name, { address, machine }]) => {
    if (machine === undefined) return [];
    const missing = sizeKeys.filter((key) => !(key in machine) && (key === "disk" || !("board" in machine)));
    const host = { name, ...hop(machine, machine.address ?? address), ...through };
    return missing.length === 0 ? [] : [{ host, missing }];
  });
}

/** The text with `sizes` (`key: value` each) at the start of a node's `machine`. Every other byte stays as it is. */
export function withSizes(text: string, node: string, sizes: readonly string[]): string {
  const machine = parseDocument(text).getIn([...siteRoot, "nodes", node, "machine"], true);
  const first = isMap(machine) ? machine.items[0]?.key : undefined;
  const at = isNode(first) ? first.range?.[0] : undefined;
  if (!isMap(machine) || at === undefined)
    throw new UserError(`\`nodes.${node}.machine\` comes from a YAML alias: add ${sizes.join(", ")} by hand.`);
  const newline = text.includes("\r\n") ? "\r\n" : "\n";
  const separator = machine.flow === true ? ", " : newline + " ".repeat(at - text.lastIndexOf("\n", at) - 1);
  return text.slice(0, at) + sizes.map((size) => size + separator).join("") + text.slice(at);
}
