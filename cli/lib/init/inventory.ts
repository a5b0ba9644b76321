import { isDeepStrictEqual } from "node:util";
import { shapes } from "@isthmus/core";
import { UsageError } from "../exit.ts";
import type { Host } from "./ansible/groups.ts";
import { readHosts } from "./ansible/hosts.ts";
import { flagsOf, proposeFlags, type Flags } from "./ansible/k3s-flags.ts";
import { knownText, unknown } from "./ansible/templates.ts";
import { proposeVariables } from "./ansible/variables.ts";
import type { Machine } from "./machine.ts";
import type { Proposal } from "./proposal.ts";

/** What an Ansible inventory says of a site. */
export interface InventorySite {
  readonly machines: readonly Machine[];
  /** The address that kube-vip announces, if it names one. */
  readonly api: string | undefined;
  readonly proposals: readonly Proposal[];
}

type Member = Host & { readonly name: string; readonly role: Machine["role"]; readonly flags: Flags };

/** Names of groups in k3s-io/k3s-ansible (server, agent), its forerunners (master, node) and Kubespray (kube_control_plane, kube_node). */
const servers = /^(k3s_?)?(servers?|masters?|control_?planes?)$|^kube_control_plane$/;
const agents = /^(k3s_?)?(agents?|nodes?|workers?)$|^kube_node$/;

/**
 * Reads the hosts in groups of servers and agents, by their usual names, or else all hosts.
 * @param stated machines from the command line: they correct hosts of the same name or address, or are added
 * @throws {UsageError} if it is no inventory, or a host has no address.
 */
export function readInventory(file: string, stated: readonly Machine[] = []): InventorySite {
  const { hosts, encrypted } = readHosts(file);
  const all = [...hosts].map(([name, host]) => ({ ...host, name, role: roleOf(host.groups) }));
  const chosen = all.some(({ role }) => role !== undefined) ? all.filter(({ role }) => role !== undefined) : all;
  if (chosen.length === 0) throw new UsageError(`${file} names no host.`);
  const members = chosen.map((host) => {
    const member = { ...host, flags: flagsOf(host.variables, host.role ?? "server") };
    return { ...member, machine: machineOf(member, stated, file) };
  });
  const listed = members.map(({ machine }) => machine);
  const proposals = [
    ...members.flatMap(({ machine, flags }) => proposeFlags(machine.name, flags)),
    ...members.flatMap(({ variables }) => proposeVariables(variables)),
    ...encrypted.map((from) => ({ from, why: "encrypted by Ansible Vault, and not read" })),
  ];
  return {
    machines: [...listed, ...stated.filter(({ name }) => !listed.some((machine) => machine.name === name))],
    api: members.map(({ variables }) => knownText(variables, "apiserver_endpoint")).find(isAddress),
    proposals: agreed(proposals),
  };
}

function roleOf(groups: ReadonlySet<string>): Machine["role"] {
  const names = [...groups].map((name) => name.replaceAll("-", "_"));
  if (names.some((name) => servers.test(name))) return "server";
  return names.some((name) => agents.test(name)) ? "agent" : undefined;
}

const isAddress = (text: string | undefined): boolean => shapes.address.safeParse(text).success;

function machineOf({ name: host, variables, role, flags }: Member, stated: readonly Machine[], file: string): Machine {
  const flag = (name: string): string | undefined => flags.get(name)?.find((value) => !value.includes(unknown));
  const name = flag("node-name") ?? labelOf(host);
  const reachedAt = knownText(variables, "ansible_host") ?? host;
  const listedAt = [flag("node-ip"), reachedAt].find(isAddress);
  const own = stated.find((machine) => machine.name === name || machine.address === listedAt);
  const address = own?.address ?? listedAt;
  if (address === undefined)
    throw new UsageError(
      `${file}: ${host} has no IPv4 address: give it ansible_host, or name it with --node ${name}=ADDRESS.`,
    );
  const port = Number(knownText(variables, "ansible_port") ?? 22);
  const ssh = {
    ...(isAddress(reachedAt) && reachedAt !== listedAt ? { address: reachedAt } : {}),
    ...(port === 22 ? {} : { port }),
  };
  return { name, address, ...own, role: own?.role ?? role, user: knownText(variables, "ansible_user"), ssh };
}

/** A name that a node may have. One that is an address says nothing. */
function labelOf(name: string): string {
  if (/^[0-9.]+$/.test(name)) return `node-${name.split(".").at(-1) ?? ""}`;
  return (name.split(".")[0] ?? name).toLowerCase().replaceAll("_", "-");
}

/** Each key once. Where hosts differ in what a site has only once, a person has to choose. */
function agreed(proposals: readonly Proposal[]): readonly Proposal[] {
  const byKey = new Map<string, Proposal>();
  for (const setting of proposals.filter((one) => "key" in one)) {
    const key = setting.key.join(".");
    const former = byKey.get(key) ?? setting;
    const isSame = "value" in former && isDeepStrictEqual(former.value, setting.value);
    byKey.set(key, isSame ? former : { from: setting.from, why: `hosts differ in it; choose one for \`${key}\`` });
  }
  return [...byKey.values(), ...proposals.filter((one) => "why" in one)];
}
