import assert from "node:assert/strict";
import { z } from "zod";
import { Refused } from "../../../tests/kits/proxmox/routes.ts";
import { FakeProxmox } from "../../../tests/kits/proxmox/server.ts";
import { connectedTo, rackPlan } from "../../../tests/kits/proxmox/site.ts";
import type { FakeVm } from "../../../tests/kits/proxmox/world.ts";
import { ProxmoxApi } from "./api.ts";
import { remoteVms } from "./vm.ts";

describe("the client of Proxmox", () => {
  const proxmox = new FakeProxmox();
  const plan = rackPlan();
  const remote = (seconds = 60) =>
    remoteVms([connectedTo(proxmox, plan)], { seconds, pauseMs: 2 }).get("server-1") ?? assert.fail();
  const never = () => new Promise(() => undefined);
  let vm: FakeVm;
  beforeEach(() => {
    vm = proxmox.world.addVm({ vmid: 201, name: "server-1", node: "pve-3", pending: { memory: 8192, usb0: "" } });
  });

  it("sends no token to a server whose certificate is not trusted", async () => {
    const api = new ProxmoxApi({ ...proxmox.settings, acceptAnyCertificate: undefined }, proxmox.world.token);
    await assert.rejects(api.get("/version", z.unknown()), /certificate that is not trusted/);
    assert.deepEqual(proxmox.asked, []);
  });

  it("gives up on a server that does not answer", async () => {
    proxmox.beforeAnswer = never;
    await assert.rejects(
      new ProxmoxApi(proxmox.settings, proxmox.world.token, 50).get("/version", z.unknown()),
      /does not answer in time/,
    );
  });

  it("applies pending changes and removals by a power cycle, on whichever host the VM is", async () => {
    assert.deepEqual(await remote().pending(), ["memory", "usb0"]);
    await remote().powerCycle();
    assert.deepEqual(await remote().pending(), []);
  });

  it("is not put off by a kept connection that the server closes", async () => {
    proxmox.closesKeptConnections = true;
    await remote().powerCycle();
    assert.deepEqual(await remote().pending(), []);
  });

  it("leaves another VM with the same id alone", async () => {
    vm.name = "nas";
    await assert.rejects(remote().powerCycle(), /no VM 201 with the name server-1/);
    assert.deepEqual(proxmox.world.tasks, []);
  });

  it("waits for a lock to end", async () => {
    vm.lock = "backup";
    proxmox.world.duringTask = () => proxmox.world.tasks.length === 3 && delete vm.lock;
    await remote().snapshot("before", "");
    assert.deepEqual([proxmox.world.tasks.length, vm.snapshots.length], [3, 1]);
  });

  it("does not start a task twice when the API is away for a moment", async () => {
    let away = 3;
    proxmox.beforeAnswer = (route) => {
      if (route.includes("/tasks/") && away-- > 0) throw new Refused(595, "Connection refused");
    };
    await remote().powerCycle();
    assert.deepEqual(
      proxmox.world.tasks.map(({ exitstatus }) => exitstatus),
      ["OK"],
    );
  });

  it("reports a task that fails, one that does not end, and a missing privilege", async () => {
    proxmox.world.duringTask = () => assert.fail("out of space");
    await assert.rejects(
      remote().snapshot("before", ""),
      /server-1: out of space\. On pve-3, see: pvenode task log 'UPID/,
    );
    proxmox.world.duringTask = never;
    await assert.rejects(remote(0).powerCycle(), /has not finished its task/);
    proxmox.world.pveum = proxmox.world.pveum.filter((line) => !line.includes("Snapshots"));
    await assert.rejects(remote().snapshot("before", ""), /403: Permission check failed \(\/vms\/201, VM.Snapshot\)/);
  });

  it("replaces an incomplete snapshot, keeps a complete one, and deletes no other", async () => {
    const mine = { name: "mine", description: "" };
    vm.snapshots = [mine, { name: "before", description: "", snapstate: "prepare" }];
    for (const description of ["first & only", "second"]) await remote().snapshot("before", description);
    assert.deepEqual(vm.snapshots, [mine, { name: "before", description: "first & only" }]);
    assert.deepEqual([await remote().deleteSnapshot("before"), await remote().deleteSnapshot("before")], [true, false]);
    assert.deepEqual(vm.snapshots, [mine]);
  });
});
