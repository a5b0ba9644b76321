import { setTimeout as sleep } from "node:timers/promises";
import { MissingError, UserError } from "@isthmus/core";
import { z } from "zod";
import type { VmPlan } from "../plan-types.ts";
import { ProxmoxRefusal, type Call, type ProxmoxApi } from "./api.ts";
import type { Connected } from "./connected.ts";

const guest = z.object({
  vmid: z.coerce.number(),
  type: z.string(),
  node: z.string(),
  name: z.string().optional(),
  pool: z.string().optional(),
  lock: z.string().optional(),
  hastate: z.string().optional(),
});
export type Guest = z.output<typeof guest>;

/** The VMs and containers that the token may see. */
export const listGuests = (api: ProxmoxApi): Promise<Guest[]> =>
  api.get("/cluster/resources", z.array(guest), { type: "vm" });

export type VmName = Pick<VmPlan, "vmId" | "name">;

/** The planned VM among them: an id alone may be somebody else's. */
export const guestOf = (guests: readonly Guest[], vm: VmName): Guest | undefined =>
  guests.find(({ vmid, name, type }) => vmid === vm.vmId && name === vm.name && type === "qemu");

export const pathOf = ({ node, vmid }: Guest): string => `/nodes/${node}/qemu/${vmid}`;

const value = z.coerce.string().optional();
const setting = z.object({ key: z.string(), value, pending: value, delete: z.coerce.number().default(0) });

/** A VM's configuration, with the changes that wait for a power cycle. */
export const settingsOf = (api: ProxmoxApi, vm: Guest): Promise<z.output<typeof setting>[]> =>
  api.get(`${pathOf(vm)}/pending`, z.array(setting));

/** How long a lock and a task may take together, and the pause between two looks at them. */
export interface Patience {
  readonly seconds: number;
  readonly pauseMs?: number;
}

/** A site's VMs by name. */
export const remoteVms = (connected: readonly Connected[], patience: Patience): ReadonlyMap<string, RemoteVm> =>
  new Map(
    connected.flatMap(({ api, cluster }) =>
      cluster.vms.map((vm) => [vm.name, new RemoteVm(api, vm, patience)] as const),
    ),
  );

/** A VM, on whichever host it is now. Every failure is a `UserError`. */
export class RemoteVm {
  constructor(
    private readonly api: ProxmoxApi,
    private readonly plan: VmName,
    private readonly patience: Patience,
  ) {}

  /** The settings that wait for a power cycle. */
  async pending(): Promise<readonly string[]> {
    const settings = await settingsOf(this.api, await this.#find());
    return settings
      .filter((one) => one.pending !== undefined || one.delete > 0)
      .map(({ key }) => key)
      .sort();
  }

  /** Ends when the guest has shut down cleanly; Proxmox then starts it with its pending changes. */
  async powerCycle(): Promise<void> {
    await this.#task({ method: "POST", path: "/status/reboot", query: { timeout: this.patience.seconds } });
  }

  /** Of its disks. One with this name is kept: an interrupted run took it before it changed anything. */
  async snapshot(name: string, description: string): Promise<void> {
    const found = await this.#snapshot(name);
    if (found !== undefined && found.snapstate === undefined) return;
    await this.deleteSnapshot(name);
    await this.#task({ method: "POST", path: "/snapshot", query: { snapname: name, description } });
  }

  /** Whether there was one. */
  async deleteSnapshot(name: string): Promise<boolean> {
    if ((await this.#snapshot(name)) === undefined) return false;
    await this.#task({ method: "DELETE", path: `/snapshot/${name}` });
    return true;
  }

  /** It has a `snapstate` while it is incomplete. */
  async #snapshot(name: string) {
    const shape = z.array(z.object({ name: z.string(), snapstate: z.string().optional() }));
    return (await this.api.get(`${pathOf(await this.#find())}/snapshot`, shape)).find((one) => one.name === name);
  }

  async #find(): Promise<Guest> {
    const found = guestOf(await listGuests(this.api), this.plan);
    if (found !== undefined) return found;
    throw new MissingError(`Proxmox shows no VM ${this.plan.vmId} with the name ${this.plan.name}.`);
  }

  /** A task that fails on a lock, such as a backup's, has done nothing, and is started again. */
  async #task(call: Call): Promise<void> {
    const deadline = Date.now() + 1000 * this.patience.seconds;
    for (;;) {
      const vm = await this.#find();
      const id = await this.api.call({ ...call, path: pathOf(vm) + call.path }, z.string());
      const outcome = await this.#outcome(`/nodes/${vm.node}/tasks/${encodeURIComponent(id)}/status`, deadline);
      if (/^(OK|WARNINGS: \d+)$/.test(outcome)) return;
      if (!/is locked|can't lock file/.test(outcome) || Date.now() > deadline)
        throw new UserError(`${this.plan.name}: ${outcome}. On ${vm.node}, see: pvenode task log '${id}'`);
      await this.#pause(10);
    }
  }

  /** The task goes on while the API is away. */
  async #outcome(path: string, deadline: number): Promise<string> {
    const shape = z.object({ exitstatus: z.string().optional() });
    do {
      await this.#pause(1);
      const task = await this.api.get(path, shape).catch((error: unknown) => {
        if (error instanceof ProxmoxRefusal && error.status < 500) throw error;
        return undefined;
      });
      if (task?.exitstatus !== undefined) return task.exitstatus;
    } while (Date.now() <= deadline);
    return `Proxmox has not finished its task within ${this.patience.seconds} seconds`;
  }

  #pause(times: number): Promise<void> {
    return sleep(times * (this.patience.pauseMs ?? 1000));
  }
}
