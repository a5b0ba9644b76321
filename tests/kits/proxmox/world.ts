/** What the stand-in for Proxmox has. Tests change it. */
import { guideLines, privilegesOn } from "./access.ts";

type Fields = Record<string, string | number>;

export interface FakeVm {
  vmid: number;
  name: string;
  node: string;
  pool?: string;
  lock?: string;
  hastate?: string;
  config: Fields;
  pending: Fields;
  snapshots: Fields[];
}

export interface Task {
  readonly upid: string;
  readonly type: string;
  readonly id: string;
  readonly starttime: number;
  exitstatus?: string;
  /** Of a task that has ended, as the list of tasks says it. */
  readonly endtime?: number;
  readonly status?: string;
}

export const gibibyte = 1024 ** 3;

const storage = (content: string, shared: number) => ({
  type: "dir",
  content,
  shared,
  active: 1,
  avail: 500 * gibibyte,
});

const host = (disks: string, iface: string) => ({
  status: "online",
  disks: { storage: disks, ...storage("images,rootdir", 0) },
  bridge: { iface, type: "bridge", active: 1, bridge_vlan_aware: 1, bridge_vids: "2-4094" },
});

/** Set up by the guides, for the fixture proxmox-cluster. It has no VM yet. */
export class World {
  version = "9.1.3";
  token = "c0ffee00-0000-4000-8000-00000000cafe";
  pveum = [
    ...guideLines(),
    ...["local-zfs", "ceph"].map(
      (name) => `pveum acl modify /storage/${name} --users isthmus@pve --roles IsthmusDisks`,
    ),
  ];
  nodes = {
    "pve-1": host("local-lvm", "vmbr0"),
    "pve-2": host("local-lvm", "vmbr0"),
    "pve-3": host("local-zfs", "vmbr1"),
  };
  storages = { isthmus: storage("snippets,import", 1), ceph: storage("images", 1), pbs: storage("backup", 1) };
  usb = { id: "zigbee", map: ["id=10c4:ea60,node=pve-2"], errors: [] as Fields[] };
  pci = { id: "gpu", map: ["id=8086:46d1,node=pve-2,path=0000:00:02.0"], checks: [] as Fields[] };
  pool = "isthmus";
  firewall = 1;
  hasImage = true;
  takesSnapshots = true;
  vms: FakeVm[] = [];
  backups: ({ volid: string; vmid: number } & Record<string, unknown>)[] = [];
  tasks: Task[] = [];
  /** Runs in each task before it changes anything; what it throws is the task's failure. */
  duringTask: (type: string, vm: FakeVm) => unknown = () => undefined;

  addVm(given: Pick<FakeVm, "vmid" | "name"> & Partial<FakeVm>): FakeVm {
    const cicustom = ["meta", "user"]
      .map((kind) => `${kind}=isthmus:snippets/isthmus-${given.name}-${kind}-data.yaml`)
      .join();
    const config = { cicustom, scsi0: `local-lvm:vm-${given.vmid}-disk-0,discard=on,size=40G`, memory: "4096" };
    const vm = { node: "pve-1", pool: this.pool, config, pending: {}, snapshots: [], ...given };
    this.vms.push(vm);
    return vm;
  }

  /** A VM has the roles of its pool, too. */
  allows(path: string, privilege: string): boolean {
    const pool = this.vms.find(({ vmid }) => path === `/vms/${vmid}`)?.pool;
    return [path, ...(pool === undefined ? [] : [`/pool/${pool}`])].some(
      (one) => privilege in privilegesOn(this.pveum, one),
    );
  }
}
