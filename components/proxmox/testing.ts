import type { NodeVm, SourcePath } from "@isthmus/core";
import { planVms } from "./plan.ts";
import type { SiteVms, VmNode, VmPlan } from "./plan-types.ts";
import { proxmoxSchema } from "./schema.ts";

/** Settings as a stack file holds them: what tests spoil, one property at a time. */
export const exampleSettings = {
  api: {
    endpoint: "https://pve.site-a.home.arpa:8006",
    token: { id: "isthmus@pve!isthmus", secret: "proxmoxToken" },
  },
  ssh: { user: "isthmus", privateKey: "proxmoxSshKey" },
  vlan: 20,
  image: {
    url: "https://cloud.debian.org/images/cloud/trixie/20260803-2189/debian-13-genericcloud-amd64-20260803-2189.qcow2",
    checksum: `sha512:${"0123456789abcdef".repeat(8)}`,
  },
  admin: { authorizedKeys: ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHUk admin@laptop"] },
};

/** A node of 2 cores, 8 GiB and a disk of 40 on a host, as a VM. */
function node(name: string, host: string, vm: NodeVm): Omit<VmNode, "role" | "address"> {
  const from: SourcePath = `Pulumi.site-a.yaml#/nodes/${name}`;
  return {
    name,
    host,
    network: "apps",
    cpu: "2",
    memory: "8Gi",
    disks: [{ mountPath: "/", size: "40Gi", from }],
    vm,
    from,
  };
}
const dataDisk = { mountPath: "/var/lib/longhorn", size: "1Ti", from: "Pulumi.site-a.yaml#" } as const;
const [server, agent, other] = [
  node("k3s-a-server-1", "pve-a-1", { id: 2010 }),
  node("k3s-a-agent-1", "pve-a-1", { id: 2011 }),
  node("k3s-a-agent-2", "pve-a-2", { id: 2012, mac: "BC:24:11:00:20:12", startOrder: 5, rebuild: "2026-11-21" }),
];

/** A site of two Proxmox hosts: a server and an agent with a data disk on one, another agent on the other. */
export const exampleSite: SiteVms = {
  site: "site-a",
  domain: "site-a.home.arpa",
  networks: { apps: { cidr: "10.0.20.0/24", gateway: "10.0.20.1", dns: ["10.0.20.1"] } },
  proxmox: {
    ...proxmoxSchema.parse(exampleSettings),
    hypervisors: {
      "pve-a-1": { node: "pve1", address: "10.0.10.11" },
      "pve-a-2": { node: "pve2", address: "10.0.10.12" },
    },
  },
  nodes: [
    { ...server, role: "server", address: "10.0.20.10" },
    { ...agent, role: "agent", address: "10.0.20.11", disks: [...(agent.disks ?? []), dataDisk] },
    { ...other, role: "agent", address: "10.0.20.12" },
  ],
};

/** The plan of one of its VMs. */
export const planOf = (name: string, site = exampleSite): VmPlan => {
  const plan = planVms(site).vms.find((candidate) => candidate.name === name);
  if (plan === undefined) throw new Error(`no plan of ${name}`);
  return plan;
};
