import type { VmPlan } from "../plan-types.ts";
import { z } from "zod";
import { ProxmoxRefusal } from "../client/api.ts";
import type { Connected } from "../client/connected.ts";
import { guestOf, listGuests, pathOf, settingsOf, type Guest } from "../client/vm.ts";
import type { DoctorFinding } from "./finding.ts";
import { flag, nodesOf } from "./host.ts";
import { diskIn } from "./storages.ts";

type Problem = Omit<DoctorFinding, "what">;
type Existing = Connected & { readonly vm: VmPlan; readonly guest: Guest };

/** A new VM has a free id; an existing one can become what is planned. */
export async function checkGuests(proxmox: Connected, guests: readonly Guest[]): Promise<DoctorFinding[]> {
  const findings: DoctorFinding[] = [];
  for (const vm of proxmox.cluster.vms) {
    const guest = guestOf(guests, vm);
    const problems =
      guest === undefined ? await idTaken(proxmox, vm, guests) : await ofExisting({ ...proxmox, vm, guest });
    findings.push(...problems.map((one) => ({ what: vm.name, ...one })));
  }
  return findings;
}

/** The VMs that went back in time although they must not. */
export async function restoredVms(proxmox: Connected): Promise<DoctorFinding[]> {
  const vms = proxmox.cluster.vms.filter(({ name }) => name in proxmox.plan.neverRestored);
  const guests = vms.length === 0 ? [] : await listGuests(proxmox.api);
  const found = vms.map(async (vm) => {
    const guest = guestOf(guests, vm);
    const problems = guest === undefined ? [] : await restored({ ...proxmox, vm, guest });
    return problems.map((one) => ({ what: vm.name, ...one }));
  });
  return (await Promise.all(found)).flat();
}

/** `nextid` also knows the guests that the token may not see. */
async function idTaken({ api }: Connected, vm: VmPlan, guests: readonly Guest[]): Promise<Problem[]> {
  const { name, vmId } = vm;
  try {
    await api.get("/cluster/nextid", z.coerce.number(), { vmid: vmId });
    return [];
  } catch (error) {
    if (!(error instanceof ProxmoxRefusal) || error.status !== 400) throw error;
    const known = guests.find(({ vmid }) => vmid === vmId)?.name;
    const unfinished = known === undefined || known === `VM ${vmId}` ? await unfinishedCreation(api, vm) : [];
    if (unfinished.length > 0) return unfinished;
    const owner = known ?? "a guest that the token may not see";
    return [
      {
        problem: `id ${vmId} is taken by ${owner}`,
        fix: `if that is another VM, change \`nodes.${name}.vm.id\`; if it is this node, give it its name and pool back`,
      },
    ];
  }
}

/**
 * Until its disks are there, a new VM has neither a name nor a pool, only a lock. A task that fails takes that away, and one that
 * dies with its host cannot: `create_vm` in PVE/API2/Qemu.pm. Only root may unlock a VM.
 */
async function unfinishedCreation(api: Connected["api"], { vmId, proxmoxNode }: VmPlan): Promise<Problem[]> {
  const shape = z.array(z.object({ endtime: z.number().optional(), status: z.string().optional() }));
  const query = { vmid: vmId, typefilter: "qmcreate", source: "all", limit: 1 };
  const [task] = await api.get(`/nodes/${proxmoxNode}/tasks`, shape, query);
  if (task === undefined) return [];
  if (task.endtime === undefined)
    return [{ problem: `Proxmox is still creating VM ${vmId}`, fix: "wait for that task, and run again" }];
  if (task.status !== "unexpected status") return [];
  return [
    {
      problem: `the task that was creating VM ${vmId} died, as when ${proxmoxNode} loses power`,
      fix: `if qm config ${vmId} shows nothing but its lock, as root: qm unlock ${vmId} && qm destroy ${vmId}`,
    },
  ];
}

async function ofExisting(existing: Existing): Promise<Problem[]> {
  const { lock, vmid } = existing.guest;
  const locked =
    lock === undefined
      ? []
      : [{ problem: `it is locked (${lock})`, fix: `wait for that task; if none runs, as root: qm unlock ${vmid}` }];
  const asked = await Promise.all([disks(existing), snippets(existing), snapshots(existing), restored(existing)]);
  return [...locked, ...misplaced(existing), ...asked.flat()];
}

function misplaced({ cluster, vm, guest }: Existing): Problem[] {
  if (guest.node === vm.proxmoxNode) return [];
  const where = `it runs on ${guest.node}, not on ${vm.proxmoxNode}`;
  if (nodesOf(cluster, vm).includes(guest.node))
    return [{ problem: `${where}, as after a failover`, fix: "wait until Proxmox HA has moved it back" }];
  const hasDevices = [...(vm.usb ?? []), ...(vm.pci ?? [])].length > 0;
  if (!hasDevices && guest.hastate === undefined) return [];
  return [
    {
      problem: `${where}, and its ${hasDevices ? "devices keep" : "HA rule keeps"} it from migrating`,
      fix: undoOrRebuild(vm),
    },
  ];
}

const undoOrRebuild = ({ name }: VmPlan): string =>
  `undo that edit, or change \`nodes.${name}.vm.rebuild\` with it, which loses the VM's disks`;

/** The provider would have to stop a VM to move its disk, and may not. */
async function disks({ api, vm, guest }: Existing): Promise<Problem[]> {
  const settings = await settingsOf(api, guest);
  return vm.disks.flatMap(({ interface: bus, datastore, sizeGibibytes }) => {
    const disk = diskIn(settings, bus);
    if (disk === undefined) return [];
    if (disk.gibibytes > sizeGibibytes)
      return [
        { problem: `disk ${bus} cannot shrink from ${disk.gibibytes} to ${sizeGibibytes} GiB`, fix: undoOrRebuild(vm) },
      ];
    if (disk.storage === datastore) return [];
    const move =
      guest.node === vm.proxmoxNode
        ? `qm disk move ${vm.vmId} ${bus} ${datastore}`
        : `qm migrate ${vm.vmId} ${vm.proxmoxNode} --online --with-local-disks --targetstorage ${datastore}`;
    return [
      {
        problem: `disk ${bus} is on ${disk.storage}, not on ${datastore}`,
        fix: `as root: ${move}; then: pulumi up --refresh`,
      },
    ];
  });
}

/** A VM keeps the cloud-init settings that it was made with, and Proxmox reads the files at each start. */
async function snippets({ api, vm, guest }: Existing): Promise<Problem[]> {
  const named = (await settingsOf(api, guest)).find(({ key }) => key === "cicustom")?.value;
  const files = [`user=${vm.userDataFile.fileId}`, `meta=${vm.metaDataFile.fileId}`];
  if (named === undefined || files.every((file) => named.split(",").includes(file))) return [];
  const problem = `its cloud-init files move to ${vm.snippetDatastore}, and it would not start without the old ones`;
  return [{ problem, fix: `after \`pulumi up\`, as root: qm set ${vm.vmId} --cicustom ${files.join(",")}` }];
}

async function snapshots({ api, plan, guest }: Existing): Promise<Problem[]> {
  if (!plan.snapshotBeforeUpdate) return [];
  const { hasFeature } = await api.get(`${pathOf(guest)}/feature`, z.object({ hasFeature: flag }), {
    feature: "snapshot",
  });
  return hasFeature
    ? []
    : [
        {
          problem: "its storage cannot take snapshots",
          fix: "move its disks, or remove `proxmox.snapshotBeforeUpdate`",
        },
      ];
}

/** By the task log of the host that it runs on, as far back as that goes. */
async function restored({ api, plan, vm, guest }: Existing): Promise<Problem[]> {
  const why = plan.neverRestored[vm.name];
  if (why === undefined) return [];
  const last = async (typefilter: string): Promise<number> => {
    const query = { vmid: vm.vmId, typefilter, statusfilter: "ok,warning", limit: 1 };
    const [task] = await api.get(`/nodes/${guest.node}/tasks`, z.array(z.object({ starttime: z.number() })), query);
    return task?.starttime ?? 0;
  };
  const at = Math.max(await last("qmrestore"), await last("qmrollback"));
  if (at <= (await last("qmcreate"))) return [];
  return [
    {
      problem: `it was restored or rolled back on ${new Date(1000 * at).toISOString().slice(0, 10)}, after which ${why}`,
      fix: `change \`nodes.${vm.name}.vm.rebuild\`, so that it is removed from the cluster and joins again`,
    },
  ];
}
