import { mapAt } from "../../charts/kubernetes.ts";
import type { Proposal } from "../proposal.ts";
import type { Variables } from "./groups.ts";
import { readYaml } from "./hosts.ts";
import { textOf, unknown } from "./templates.ts";

type Propose = (text: string, from: string, all: Variables) => readonly Proposal[];
const readElsewhere: Propose = () => [];

/** Variables of k3s-io/k3s-ansible (inventory-sample.yml) and of timothystewart6/k3s-ansible (inventory/sample) that are carried over. */
const carried = new Map<string, Propose>([
  ["k3s_version", (value, from) => [{ from, key: ["kubernetes", "version"], value }]],
  [
    "metal_lb_ip_range",
    (value, from) => [
      { from, key: ["pools", "private"], value },
      { from, key: ["services", "metallb"], value: {} },
    ],
  ],
  ["registries_config_yaml", registries],
  [
    "custom_registries_yaml",
    (text, from, all) => (textOf(all, "custom_registries")?.toLowerCase() === "true" ? registries(text, from) : []),
  ],
  ...["ansible_host", "ansible_user", "ansible_port", "apiserver_endpoint", "custom_registries"]
    .concat(["server", "agent"].flatMap((role) => [`extra_${role}_args`, `${role}_config_yaml`]))
    .map((name) => [name, readElsewhere] as const),
]);

const reasons: readonly (readonly [RegExp, string])[] = [
  [/^(k3s_)?token$/, "secrets are never copied; a new cluster gets new tokens, and --adopt keeps a running one's"],
  [/^ansible_.*(pass|password|key_file)$/, "Isthmus logs in with the secret `sshKey`, and sudo must not ask"],
  [/^api_endpoint$/, "the API is at `kubernetes.api.address`"],
  [/^extra_manifests$/, "make them a service (docs/guide/own-applications.md)"],
  [/^airgap_dir$/, "name a mirror or a folder on the hosts in `kubernetes.source` (docs/guide/air-gap.md)"],
  [/^manage_firewall$/, "`firewall: {}` gives the nodes a firewall (docs/guide/firewall.md)"],
];

/** What becomes of each variable of a host, apart from how it is reached and the flags of k3s. */
export function proposeVariables(variables: Variables): readonly Proposal[] {
  return Object.keys(variables).flatMap((from) => {
    const propose = carried.get(from);
    if (propose === undefined)
      return [{ from, why: reasons.find(([names]) => names.test(from))?.[1] ?? "no counterpart is known" }];
    if (variables[from] === null) return [];
    const text = textOf(variables, from) ?? unknown;
    if (!text.includes(unknown)) return propose(text, from, variables);
    return [{ from, why: "only Ansible can work out all of it; compare it with the site's file" }];
  });
}

/** From the text of k3s' registries.yaml. */
function registries(text: string, from: string): readonly Proposal[] {
  const read = readYaml(text, from);
  const mirrors = Object.entries(mapAt(read, "mirrors")).flatMap(([registry, mirror]) =>
    Object.entries({ mirrors: mapAt(mirror)["endpoint"], rewrites: mapAt(mirror)["rewrite"] })
      .filter(([, value]) => value !== undefined)
      .map(([key, value]) => ({ from, key: ["kubernetes", "registries", key, registry], value })),
  );
  const logins = Object.keys(mapAt(read, "configs")).map((registry) => ({
    from: `${from} (configs of ${registry})`,
    why: "write logins in `kubernetes.registries.logins`, and CAs in `kubernetes.registries.authorities`",
  }));
  return [...mirrors, ...logins];
}
