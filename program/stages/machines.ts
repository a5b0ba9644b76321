import type { MachineConnection } from "@isthmus/core";
import { Machine as ExistingMachine } from "@isthmus/hosts/components";
import { Machines as VirtualMachines, type MachinesArgs } from "@isthmus/proxmox/components";
import type { Input } from "@pulumi/pulumi";
import type { SitePlan } from "../../plan/plans.ts";
import type { StageOptions } from "./options.ts";

/** How the machine of each node is reached, by the node's name. */
export type Machines = Readonly<Record<string, MachineConnection>>;

/** Makes the VMs and takes up the machines that are there; both look alike from here on. */
export function buildMachines(
  { facts, machines, firewall, site }: SitePlan,
  { secret, parent, imports }: StageOptions & Pick<MachinesArgs, "imports">,
): Machines {
  const virtual =
    machines.virtual === undefined
      ? {}
      : new VirtualMachines(`${facts.name}-vms`, { plan: machines.virtual, secretValue: secret, imports }, { parent })
          .machines;
  const existing = machines.existing.map(
    (plan) => [plan.name, new ExistingMachine(plan.name, { plan }, { parent })] as const,
  );
  const reached = administeredOver({ ...virtual, ...Object.fromEntries(existing) }, firewall?.over);
  return withLogin(reached, site, secret);
}

/** The private key for a site's machines; empty where the SSH agent holds it. */
export const sshKeyOf = ({ ssh }: SitePlan["site"], secret: StageOptions["secret"]): Input<string> =>
  ssh.agent === true ? "" : secret(ssh.privateKey);

/** The passphrase of that key, or the agent; neither where the key is enough. */
export const loginOf = (
  ssh: SitePlan["site"]["ssh"],
  secret: StageOptions["secret"],
): Pick<MachineConnection, "login"> => ({
  ...(ssh.passphrase !== undefined && { login: { passphrase: secret(ssh.passphrase) } }),
  ...(ssh.agent === true && { login: { agent: ssh.agent } }),
});

/** Adds what the site says of all its connections: jump host, and passphrase or agent. */
function withLogin(machines: Machines, { ssh }: SitePlan["site"], secret: StageOptions["secret"]): Machines {
  const shared = {
    ...(ssh.jumpHost && { jumpHost: { ...ssh.jumpHost, user: ssh.jumpHost.user ?? ssh.user } }),
    ...loginOf(ssh, secret),
  };
  if (Object.keys(shared).length === 0) return machines;
  return Object.fromEntries(Object.entries(machines).map(([name, machine]) => [name, { ...machine, ...shared }]));
}

/** Until a new machine has joined the overlay, its own address is the way in. */
function administeredOver(machines: Machines, over: Readonly<Record<string, string>> = {}): Machines {
  const reached = Object.entries(machines).map(([name, machine]) => {
    const address = over[name];
    if (address === undefined || address === machine.address) return [name, machine] as const;
    const { port, user, hostKey, machineId, address: otherwise } = machine;
    return [name, { name, address, otherwise, port, user, hostKey, machineId }] as const;
  });
  return Object.fromEntries(reached);
}
