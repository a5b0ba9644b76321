/**
 * What a token needs for a plan. Sources: the permissions of each call in https://pve.proxmox.com/pve-docs/api-viewer/, and those
 * that only the code checks: PVE/API2/Qemu.pm of qemu-server 9.2.6 (start order, tags, mappings), PVE/API2/Backup.pm of pve-manager.
 */
import type { ProxmoxCluster } from "./clusters.ts";
import type { VmPlan, VmsPlan } from "./plan-types.ts";

const configuring = ["CDROM", "CPU", "Cloudinit", "Disk", "HWType", "Memory", "Network", "Options"];

/** The roles of docs/guide/proxmox.md. */
const roles = {
  IsthmusVM: {
    purpose: "creating and changing VMs",
    privileges: [
      "VM.Allocate",
      "VM.Audit",
      ...configuring.map((part) => `VM.Config.${part}`),
      "VM.Migrate",
      "VM.PowerMgmt",
    ],
  },
  IsthmusPool: { purpose: "seeing which VMs are in the pool", privileges: ["Pool.Audit"] },
  IsthmusFiles: {
    purpose: "the image and cloud-init files",
    privileges: ["Datastore.Allocate", "Datastore.AllocateSpace", "Datastore.AllocateTemplate", "Datastore.Audit"],
  },
  IsthmusDisks: { purpose: "disks", privileges: ["Datastore.AllocateSpace", "Datastore.Audit"] },
  IsthmusNetwork: { purpose: "network cards", privileges: ["SDN.Use"] },
  IsthmusNode: { purpose: "downloading the image", privileges: ["Sys.Audit", "Sys.AccessNetwork"] },
  IsthmusAudit: { purpose: "reading HA, backup and firewall settings", privileges: ["Sys.Audit"] },
  IsthmusDatacenter: {
    purpose: "a start order (`proxmox.defaultStartOrder`) or a backup job",
    privileges: ["Sys.Modify"],
  },
  IsthmusTags: { purpose: "tags on new VMs (`proxmox.defaultTags`)", privileges: ["VM.Config.Options"] },
  IsthmusDevices: { purpose: "the device", privileges: ["Mapping.Use"] },
  IsthmusBackups: { purpose: "`proxmox.backup`", privileges: ["Datastore.Allocate", "Datastore.Audit"] },
  IsthmusHA: { purpose: "`proxmox.highAvailability`", privileges: ["Sys.Console"] },
  IsthmusSnapshots: { purpose: "`proxmox.snapshotBeforeUpdate`", privileges: ["VM.Snapshot"] },
} as const;

/** A role on a path of Proxmox' access control. */
export interface Grant {
  readonly role: string;
  readonly path: string;
  readonly privileges: readonly string[];
  readonly purpose: string;
}

const grant = (role: keyof typeof roles, path: string): Grant => ({ role, path, ...roles[role] });

/** `vnets`: virtual networks of SDN that the token has access to already, in zones of their own. */
export function neededGrants(plan: VmsPlan, { vms, ha }: ProxmoxCluster, vnets: readonly string[]): readonly Grant[] {
  const all = [
    // Before a migration, the provider asks whether HA manages the VM.
    grant("IsthmusAudit", "/"),
    ...vms.flatMap((vm) => grantsOf(vm, plan)),
    ...vms
      .flatMap((vm) => [vm, ...(vm.alsoIn ?? [])])
      .filter(({ bridge }) => !vnets.includes(bridge))
      .map(({ bridge, vlan }) =>
        grant("IsthmusNetwork", `/sdn/zones/localnetwork/${bridge}${vlan === undefined ? "" : `/${vlan}`}`),
      ),
    ...(plan.backup === undefined
      ? []
      : [grant("IsthmusDatacenter", "/"), grant("IsthmusBackups", `/storage/${plan.backup.storage}`)]),
    ...(ha === undefined ? [] : [grant("IsthmusHA", "/")]),
  ];
  return [...new Map(all.map((one) => [`${one.role} ${one.path}`, one])).values()];
}

function grantsOf(vm: VmPlan, { images, snapshotBeforeUpdate }: VmsPlan): Grant[] {
  const scope = vm.pool === undefined ? "/vms" : `/pool/${vm.pool}`;
  const files = [
    vm.snippetDatastore,
    ...images.filter(({ host }) => host === vm.host).map(({ datastore }) => datastore),
  ];
  return [
    grant("IsthmusVM", scope),
    ...(vm.pool === undefined ? [] : [grant("IsthmusPool", scope)]),
    grant("IsthmusNode", `/nodes/${vm.proxmoxNode}`),
    ...files.map((storage) => grant("IsthmusFiles", `/storage/${storage}`)),
    ...vm.disks.map(({ datastore }) => grant("IsthmusDisks", `/storage/${datastore}`)),
    ...(vm.startOrder === undefined ? [] : [grant("IsthmusDatacenter", "/")]),
    // Tags are checked before a new VM is in its pool; a grant on the VM's own path would be deleted by a rebuild.
    ...(vm.tags.length === 0 || vm.pool === undefined ? [] : [grant("IsthmusTags", "/vms")]),
    ...(["usb", "pci"] as const).flatMap((bus) =>
      (vm[bus] ?? []).map((name) => grant("IsthmusDevices", `/mapping/${bus}/${name}`)),
    ),
    ...(snapshotBeforeUpdate ? [grant("IsthmusSnapshots", scope)] : []),
  ];
}

/** What root runs to grant it to the token's user. Nothing propagates from `/`: Sys.Console on a node opens its console. */
export function grantCommands({ role, path, privileges }: Grant, tokenId: string): readonly string[] {
  const definition = `${role} --privs "${privileges.join(" ")}"`;
  return [
    `pveum role add ${definition} || pveum role modify ${definition} --append 1`,
    `pveum acl modify ${path} --users ${tokenId.replace(/!.*/, "")} --roles ${role}${path === "/" ? " --propagate 0" : ""}`,
  ];
}
