import { asText, mapAt } from "../../charts/kubernetes.ts";
import type { Proposal } from "../proposal.ts";
import type { Variables } from "./groups.ts";
import { readYaml, wordsOf } from "./hosts.ts";
import { knownText, textOf, unknown } from "./templates.ts";

/** What k3s is started with: the values of each flag, by its name without dashes. */
export type Flags = ReadonlyMap<string, readonly string[]>;

/** The flags of a host, from its configuration file and its command line. A flag that both have is the command line's. */
export function flagsOf(variables: Variables, role: "server" | "agent"): Flags {
  const [file, line] = [`${role}_config_yaml`, `extra_${role}_args`];
  const configured = Object.entries(mapAt(readYaml(knownText(variables, file) ?? "", file)));
  const words = wordsOf(textOf(variables, line) ?? "", line);
  const given = new Map<string, readonly string[]>();
  for (const [index, word] of words.entries()) {
    const [, name, attached] = /^--?([a-z][\w-]*)(?:=(.*))?$/s.exec(word) ?? [];
    if (name === undefined) continue;
    const next = words[index + 1];
    const value = attached ?? (next === undefined || next.startsWith("-") ? "true" : next);
    given.set(name, [...(given.get(name) ?? []), value]);
  }
  return new Map([...configured.map(([name, value]) => [name, [value].flat().map(asText)] as const), ...given]);
}

type Read = (values: readonly string[]) => unknown;
const last: Read = (values) => values.at(-1);
const isOn: Read = (values) => values.at(-1) === "true";
const list = (values: readonly string[]): readonly string[] => values.flatMap((value) => value.split(","));
const labels: Read = (values) =>
  Object.fromEntries(list(values).map((label) => [label.split("=")[0], label.split("=")[1] ?? ""]));

/** Flags that have a key in the stack file. `*` is the node. */
const keys = new Map<string, readonly [key: string, read: Read]>([
  ["cluster-cidr", ["kubernetes.clusterCidr", last]],
  ["service-cidr", ["kubernetes.serviceCidr", last]],
  ["flannel-backend", ["kubernetes.flannel", last]],
  ["disable", ["kubernetes.disable", (values) => [...list(values)].sort()]],
  ["secrets-encryption", ["kubernetes.secretsEncryption", isOn]],
  ["snapshotter", ["kubernetes.snapshotter", last]],
  ["kubelet-arg", ["kubernetes.kubeletArguments", (values) => values.map((value) => value.replace(/^--/, ""))]],
  ["etcd-snapshot-schedule-cron", ["kubernetes.snapshots.schedule", last]],
  ["etcd-snapshot-retention", ["kubernetes.snapshots.retention", (values) => Number(values.at(-1))]],
  ["embedded-registry", ["kubernetes.registries.embedded", isOn]],
  ["node-label", ["nodes.*.labels", labels]],
  ["node-taint", ["nodes.*.taints", list]],
]);

/** Flags that follow from a node's name, address and role. */
const implied = new Set(["node-name", "node-ip", "flannel-iface", "cluster-init", "server"]);

const reasons: readonly (readonly [RegExp, string])[] = [
  [/^etcd-s3/, "describe the store in `kubernetes.snapshots.s3`; its keys become secrets of the stack"],
  [/^tls-san$/, "the API's certificate is valid for the servers and for `kubernetes.api.address`"],
  [/^write-kubeconfig/, "the kubeconfig is a secret output of the stack"],
  [/^datastore-/, "servers keep their state in embedded etcd"],
  [/^(agent-)?token/, "secrets are never copied; tokens of a running cluster are named in `kubernetes.adopt`"],
];
const noKey = "no key in the stack file; to keep it, put it in a file in /etc/rancher/k3s/config.yaml.d on the hosts";

/** What becomes of each flag of a node. */
export function proposeFlags(node: string, flags: Flags): readonly Proposal[] {
  return [...flags].flatMap(([name, values]): readonly Proposal[] => {
    if (implied.has(name)) return [];
    const from = `--${name}`;
    const known = keys.get(name);
    if (known === undefined) return [{ from, why: reasons.find(([names]) => names.test(name))?.[1] ?? noKey }];
    const key = known[0].split(".").map((part) => (part === "*" ? node : part));
    if (!values.some((value) => value.includes(unknown))) return [{ from, key, value: known[1](values) }];
    return [{ from, why: `only Ansible can work out its value; write it in \`${key.join(".")}\`` }];
  });
}
