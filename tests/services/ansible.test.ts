/** What `isthmus init` reads in an inventory, compared with what Ansible itself reads there. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { mapAt } from "../../cli/lib/charts/kubernetes.ts";
import { readHosts } from "../../cli/lib/init/ansible/hosts.ts";
import { inFolder } from "../../tools/examples/files.ts";
import { programsMissing, requireAll } from "./programs.ts";

const beside = {
  "group_vars/all.yml": "a: all-file\nb: all-file\nc: all-file\nswitch: yes\n",
  "group_vars/server/10-first.yaml": "b: server-first\nd: server-first\n",
  "group_vars/server/20-second": "b: server-second\n",
  "group_vars/server/notes.txt": "b: never\n",
  "group_vars/server.yml": "hidden: by-the-folder\n",
  "group_vars/cluster.json": '{"b": "cluster-file", "list": [1, 2]}',
  "host_vars/pi-09.yml": "c: host-file\n",
};

const inventories = {
  "hosts.ini": `
alone:2200
[server] # three
pi-[08:10] c=host flags="--disable traefik --label 'a #b'" count=3 # why
[agent]
10.0.0.[2:12:5]:2222
pc-[a:b]-[1:2]
[fast]
pc-a-1
pi-10
[cluster:children]
server
agent
[server:vars]
a=server
e = server with blanks
[fast:vars]
e="fast"
[cluster:vars]
e=cluster
`.replaceAll("\n", "\r\n"),
  "hosts.yml": `
cluster:
  vars: &shared { e: cluster, f: cluster }
  children:
    server:
      hosts:
        pi-[08:10]: { c: host }
      vars: { <<: *shared, e: server, g: server }
    agent:
      hosts: { pi-08: , "pc:2222": }
      vars: { e: agent }
    backup:
      hosts: { pi-09: { h: second-mention } }
      vars: { e: backup, ansible_group_priority: 5 }
all:
  vars:
    f: all
    list:
      [3]
`,
};

describe("an inventory, as the real Ansible reads it", () => {
  before(function () {
    requireAll(this, programsMissing({ "ansible-inventory": "apt-get install ansible-core" }));
  });

  for (const [name, text] of Object.entries(inventories)) {
    it(`has the same hosts with the same variables: ${name}`, () => {
      inFolder(new Map(Object.entries({ ...beside, [name]: text })), (folder) => {
        const file = join(folder, name);
        const env = { ...process.env, HOME: folder, LC_ALL: "C.UTF-8" };
        const listed = execFileSync("ansible-inventory", ["--list", "-i", file], { encoding: "utf8", env, input: "" });
        const ours = [...readHosts(file).hosts].map(([host, { variables }]) => [host, variables]);
        assert.deepEqual(Object.fromEntries(ours), mapAt(JSON.parse(listed), "_meta", "hostvars"));
      });
    });
  }
});
