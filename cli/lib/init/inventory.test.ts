import assert from "node:assert/strict";
import { join } from "node:path";
import { inFolder } from "../../../tools/examples/files.ts";
import { UsageError } from "../exit.ts";
import { readInventory, type InventorySite } from "./inventory.ts";
import { readMachine } from "./machine.ts";

const read = (files: Readonly<Record<string, string>>, ...nodes: readonly string[]): InventorySite =>
  inFolder(new Map(Object.entries(files)), (folder) => readInventory(join(folder, "hosts"), nodes.map(readMachine)));

const short = (hosts: string, ...nodes: readonly string[]): readonly string[] =>
  read({ hosts }, ...nodes).machines.map(({ name, address, role, user }) =>
    [name, address, role, user].join(" ").trim(),
  );

describe("an Ansible inventory", () => {
  // The layout of https://github.com/k3s-io/k3s-ansible/blob/master/inventory-sample.yml
  it("in YAML gives its hosts with roles by their groups, and variables by the nearest group", () => {
    const text = `
k3s_cluster:
  children:
    server:
      hosts:
        pi-1: { ansible_host: 192.168.1.11 }
        192.168.1.12:
    agent:
      hosts:
        Pi_3.lan: { ansible_host: 192.168.1.13, ansible_user: admin }
  vars:
    ansible_port: 22
    ansible_user: debian
nas:
  hosts:
    store: { ansible_host: 192.168.1.99 }
`;
    assert.deepEqual(short(text), [
      "pi-1 192.168.1.11 server debian",
      "node-12 192.168.1.12 server debian",
      "pi-3 192.168.1.13 agent admin",
    ]);
  });

  it("in INI gives the same", () => {
    const text = `
# ours
pi-9 ansible_host=192.168.1.19
[master]
pi-1 ansible_host=192.168.1.11   ; the first
192.168.1.12
[node]
pi-3 ansible_host="192.168.1.13" ansible_user=admin
[k3s_cluster:children]
master
node
[k3s_cluster:vars]
ansible_user = debian
`;
    assert.deepEqual(short(text), [
      "pi-1 192.168.1.11 server debian",
      "node-12 192.168.1.12 server debian",
      "pi-3 192.168.1.13 agent admin",
    ]);
  });

  it("of other groups gives all of its hosts, without roles", () => {
    assert.deepEqual(short("all:\n  hosts:\n    a: { ansible_host: 10.0.0.1 }\n    b: { ansible_host: 10.0.0.2 }\n"), [
      "a 10.0.0.1",
      "b 10.0.0.2",
    ]);
  });

  it("takes an address or a name from the command line, and keeps the rest of that host", () => {
    const text = "[server]\npi-1 ansible_user=pi\n[agent]\n10.0.0.2\n";
    assert.deepEqual(short(text, "pi-1=10.0.0.1", "pi-2=10.0.0.2", "pc=10.0.0.3"), [
      "pi-1 10.0.0.1 server pi",
      "pi-2 10.0.0.2 agent",
      "pc 10.0.0.3",
    ]);
  });

  for (const [what, text, said] of [
    ["no host", "all: {}\n", /names no host/],
    ["no YAML", "a: [\n", /is no YAML/],
    ["a list", "- a\n", /is no Ansible inventory/],
    [
      "no address",
      "[server]\npi-1\n",
      /pi-1 has no IPv4 address: give it ansible_host, or name it with --node pi-1=ADDRESS/,
    ],
    ["an open quote", '[server]\npi-1 token="abc\n', /hosts, line 2: a quote is not closed\.$/],
  ] as const) {
    it(`is refused with ${what}`, () => {
      assert.throws(
        () => short(text),
        (error) => error instanceof UsageError && said.test(error.message),
      );
    });
  }
});

describe("the variables of k3s-ansible", () => {
  const hosts = "[server]\n10.0.0.1\n[agent]\n10.0.0.2\n";
  const proposed = (all: string) => {
    const { proposals } = read({ hosts, "group_vars/all.yml": all });
    assert.doesNotMatch(JSON.stringify(proposals), /canary/);
    return {
      set: Object.fromEntries(proposals.filter((one) => "key" in one).map(({ key, value }) => [key.join(" "), value])),
      left: [...new Set(proposals.filter((one) => "why" in one).map(({ from }) => from))],
    };
  };

  it("become keys of the stack file, with the command line before the configuration file", () => {
    const all = `
k3s_version: v1.34.9+k3s1
extra_server_args: --disable traefik,servicelb --secrets-encryption --cluster-cidr=10.52.0.0/16 --etcd-snapshot-schedule-cron "0 */2 * * *"
server_config_yaml: |
  cluster-cidr: 10.99.0.0/16
  etcd-snapshot-retention: 9
extra_agent_args: --node-label disk=ssd --node-label a.b/gpu --node-taint db=yes:NoSchedule
`;
    assert.deepEqual(proposed(all), {
      set: {
        "kubernetes version": "v1.34.9+k3s1",
        "kubernetes disable": ["servicelb", "traefik"],
        "kubernetes secretsEncryption": true,
        "kubernetes clusterCidr": "10.52.0.0/16",
        "kubernetes snapshots schedule": "0 */2 * * *",
        "kubernetes snapshots retention": 9,
        "nodes node-2 labels": { disk: "ssd", "a.b/gpu": "" },
        "nodes node-2 taints": ["db=yes:NoSchedule"],
      },
      left: [],
    });
  });

  it("are named where they are left out, and no secret is copied or told", () => {
    const all = `
token: canary
extra_server_args: --etcd-s3-secret-key canary --kubelet-arg max-pods=50
extra_agent_args: --kubelet-arg max-pods=60
registries_config_yaml: |
  mirrors: { docker.io: { endpoint: ["https://mirror.lan"] } }
  configs: { mirror.lan: { auth: { password: canary } } }
`;
    assert.deepEqual(proposed(all), {
      set: { "kubernetes registries mirrors docker.io": ["https://mirror.lan"] },
      left: ["--kubelet-arg", "--etcd-s3-secret-key", "token", "registries_config_yaml (configs of mirror.lan)"],
    });
  });

  it("are not guessed where they depend on a condition, a fact, themselves or a vault", () => {
    const all = `
pods: 10.52.0.0/16
k3s_version: !vault "$ANSIBLE_VAULT;1.1;AES256"
extra_agent_args: "{{ extra_agent_args }}"
extra_server_args: >-
  {% if a %} {% if b %} --snapshotter native {% endif %} --flannel-backend=none {% endif %}
  --cluster-cidr {{ pods }} --service-cidr={{ facts.range }} {% if c %} --disable traefik {% endif %}
`;
    assert.deepEqual(proposed(all), {
      set: { "kubernetes clusterCidr": "10.52.0.0/16" },
      left: ["--service-cidr", "pods", "k3s_version", "extra_agent_args", "extra_server_args"],
    });
  });

  it("tell a node's name and address from where SSH reaches it", () => {
    const { machines } = read({
      hosts: '[agent]\n10.9.0.2:2222 extra_agent_args="--node-name pi --node-ip 10.0.0.2"\n',
    });
    assert.deepEqual(machines, [
      { name: "pi", address: "10.0.0.2", role: "agent", user: undefined, ssh: { address: "10.9.0.2", port: 2222 } },
    ]);
  });
});
