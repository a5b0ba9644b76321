/** The calls that the stand-in answers, by the names that Proxmox' schema has for them. */
import { setTimeout as sleep } from "node:timers/promises";
import { privilegesOn } from "./access.ts";
import type { FakeVm, Task, World } from "./world.ts";

export type Given = Readonly<Record<string, string>>;

export class Refused extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
  }
}

const refuse = (status: number, message: string): never => {
  throw new Refused(status, message);
};

const hostOf = (world: World, { node }: Given) =>
  Object.entries(world.nodes).find(([name]) => name === node)?.[1] ?? refuse(500, "no such node");
const vmOf = (world: World, { node, vmid }: Given): FakeVm =>
  world.vms.find((one) => one.node === node && String(one.vmid) === vmid) ?? refuse(500, "no such VM on this node");
const described = (task: Task, { node }: Given) => ({ ...task, node, pid: 1, pstart: 1, user: "isthmus@pve" });

/** A task is accepted at once; a lock shows only in how it ends. */
const task =
  (type: string, work: (vm: FakeVm, given: Given) => unknown) =>
  (world: World, given: Given): string => {
    const vm = vmOf(world, given);
    const starttime = world.tasks.length + 1;
    const begun: Task = {
      upid: `UPID:${vm.node}:1:1:${starttime}:${type}:${vm.vmid}:isthmus@pve!isthmus:`,
      type,
      id: String(vm.vmid),
      starttime,
    };
    world.tasks.push(begun);
    const run = async (): Promise<string> => {
      await sleep(20);
      await world.duringTask(type, vm);
      if (vm.lock !== undefined) return `VM is locked (${vm.lock})`;
      work(vm, given);
      return "OK";
    };
    void run()
      .catch((error: unknown) => (error as Error).message)
      .then((outcome) => (begun.exitstatus = outcome));
    return begun.upid;
  };

const vm = "/nodes/{node}/qemu/{vmid}";

export const routes: Readonly<Record<string, (world: World, given: Given) => unknown>> = {
  "GET /version": ({ version }) => ({ version, release: version.slice(0, 3), repoid: "0123abcd" }),
  "GET /access/permissions": ({ pveum }, { path = "" }) => ({ [path]: privilegesOn(pveum, path) }),
  "GET /pools": ({ pool }) => [{ poolid: pool }],
  "GET /nodes": ({ nodes }) => Object.entries(nodes).map(([node, { status }]) => ({ node, status })),
  "GET /cluster/resources": (world) =>
    world.vms
      .filter(({ vmid }) => world.allows(`/vms/${vmid}`, "VM.Audit"))
      .map(({ vmid, name, node, pool, lock, hastate }) => ({
        id: `qemu/${vmid}`,
        type: "qemu",
        vmid,
        name,
        node,
        pool,
        lock,
        hastate,
      })),
  "GET /cluster/nextid": ({ vms }, { vmid }) =>
    vms.some((one) => String(one.vmid) === vmid) ? refuse(400, "Parameter verification failed.") : vmid,
  "GET /cluster/firewall/options": ({ firewall }) => (firewall === 0 ? {} : { enable: firewall }),
  "GET /cluster/mapping/usb": ({ usb }) => [{ ...usb, description: "" }],
  "GET /cluster/mapping/pci": ({ pci }) => [{ ...pci, description: "" }],
  "GET /nodes/{node}/network": (world, given) => [hostOf(world, given).bridge],
  "GET /nodes/{node}/storage": (world, given) => [
    hostOf(world, given).disks,
    ...Object.entries(world.storages).map(([storage, one]) => ({ storage, ...one })),
  ],
  "GET /nodes/{node}/storage/{storage}/content": ({ backups }, { storage = "", vmid }) =>
    backups.filter((one) => one.volid.startsWith(`${storage}:`) && String(one.vmid) === vmid),
  "GET /nodes/{node}/query-url-metadata": ({ hasImage }) =>
    hasImage ? { size: 1 } : refuse(500, "invalid server response: '404 Not Found'"),
  "GET /nodes/{node}/tasks": ({ tasks }, given) =>
    tasks
      .filter(({ type, id }) => type === given["typefilter"] && id === given["vmid"])
      .map((one) => described(one, given))
      .reverse(),
  "GET /nodes/{node}/tasks/{upid}/status": ({ tasks }, given) => {
    const found = tasks.find(({ upid }) => upid === given["upid"]) ?? refuse(400, "no such task");
    return { ...described(found, given), status: found.exitstatus === undefined ? "running" : "stopped" };
  },
  [`GET ${vm}/pending`]: (world, given) => {
    const { config, pending } = vmOf(world, given);
    return Object.keys({ ...config, ...pending }).map((key) => ({
      key,
      value: config[key],
      ...(pending[key] === "" ? { delete: 1 } : { pending: pending[key] }),
    }));
  },
  [`GET ${vm}/feature`]: ({ takesSnapshots }) => ({ hasFeature: Number(takesSnapshots), nodes: [] }),
  [`GET ${vm}/snapshot`]: (world, given) => [...vmOf(world, given).snapshots, { name: "current", description: "" }],
  [`POST ${vm}/snapshot`]: task("qmsnapshot", ({ snapshots }, { snapname = "", description = "" }) =>
    snapshots.some(({ name }) => name === snapname)
      ? refuse(500, "snapshot name already used")
      : snapshots.push({ name: snapname, description }),
  ),
  [`DELETE ${vm}/snapshot/{snapname}`]: task("qmdelsnapshot", (one, { snapname }) => {
    one.snapshots = one.snapshots.filter(({ name }) => name !== snapname);
  }),
  [`POST ${vm}/status/reboot`]: task("qmreboot", (one) =>
    Object.assign(one, { config: { ...one.config, ...one.pending }, pending: {} }),
  ),
};

/** The path and the privilege that a call needs; undefined where any token may ask. */
export function permissionOf(route: string): readonly [string, string] | undefined {
  if (route.endsWith("/firewall/options")) return ["/", "Sys.Audit"];
  if (route.endsWith("/query-url-metadata")) return ["/nodes/{node}", "Sys.AccessNetwork"];
  if (route.endsWith("/content")) return ["/storage/{storage}", "Datastore.Audit"];
  if (!route.includes(vm)) return undefined;
  if (route.startsWith("GET")) return ["/vms/{vmid}", "VM.Audit"];
  return ["/vms/{vmid}", route.includes("/snapshot") ? "VM.Snapshot" : "VM.PowerMgmt"];
}

/** A path with values in place of its `{names}`. */
export const filled = (path: string, given: Given): string =>
  path.replaceAll(/\{(\w+)\}/g, (_, name: string) => given[name] ?? "");
