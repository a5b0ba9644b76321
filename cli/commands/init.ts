import { declare } from "../lib/command/declare.ts";
import { flag, readAs, several, text, type Option } from "../lib/command/option.ts";
import { config, file, newFolder } from "../lib/command/shared.ts";
import { checkAddress, readHardware, readMachine } from "../lib/init/machine.ts";
import { readHostKey, readNetwork, readSite } from "../lib/init/values.ts";

const folder: Option<string> = {
  ...config,
  ...newFolder("the folder to write to; created if it does not exist"),
} as Option<string>;

export const command = declare({
  name: "init",
  summary: "writes a minimal fleet into a folder, and previews it",
  notes:
    "On a terminal it asks for what was not given. It overwrites nothing. Machines' SSH keys are taken from --host-key, " +
    "from the file of known hosts, or from the machines themselves.",
  arguments: { folder },
  options: {
    site: readAs("name", "the site's name, such as home", readSite),
    domain: text("domain", "the private DNS zone of the fleet (default: home.arpa)"),
    node: several(
      readAs("node", "a machine: NAME=ADDRESS, NAME=ADDRESS:ROLE or NAME=ADDRESS:ROLE:MACHINE", readMachine),
    ),
    inventory: file(
      "an Ansible inventory, YAML or INI, with its group_vars and host_vars: machines, and settings of k3s-ansible",
    ),
    adopt: flag("k3s runs on the machines already: take that cluster over"),
    machine: readAs(
      "kind",
      "what the machines are, if --node does not say so: a board such as raspberry-pi-5-8gb, or amd64/4/8Gi",
      readHardware,
    ),
    measure: flag("logs in to the machines of --node and --inventory for their architecture, cores, memory and disk"),
    identity: file("the SSH private key for --measure (default: the SSH agent)"),
    network: readAs("network", "the network of the machines (default: the /24 of the first one)", readNetwork),
    api: readAs(
      "address",
      "a free address in that network for the Kubernetes API; with --adopt, the one that it has",
      checkAddress,
    ),
    user: text("user", "the user to log in as on the machines (default: root)"),
    hostKey: several(readAs("key", "a machine's SSH key: NAME=ssh-ed25519 AAAA…", readHostKey)),
    knownHosts: file("OpenSSH's file of known hosts (default: ~/.ssh/known_hosts)"),
    backend: text("url", "where Pulumi keeps its state, such as file:///mnt/usb/state"),
    standsAt: text("place", "where that is, such as 'a USB disk'"),
    passphraseAt: several(
      text("place", "where you keep the passphrase, in two places (default: password manager, paper in a drawer)"),
    ),
  },
  examples: [
    "init ../homelab",
    "init ../homelab --site home --node pc-1=192.168.1.11 --machine amd64/4/8Gi --api 192.168.1.10 --backend s3://state --stands-at outside",
    "init ../homelab --inventory hosts.yml --machine raspberry-pi-5-8gb",
  ],
  finding: "there are stack files already, or those that would be written are not in order",
  needs: [],
  run: async (given) => (await import("./run/init.ts")).init(given),
});
