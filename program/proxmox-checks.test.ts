import assert from "node:assert/strict";
import { FakeProxmox } from "../tests/kits/proxmox/server.ts";
import { rackPlan } from "../tests/kits/proxmox/site.ts";
import { checkProxmox } from "./proxmox-checks.ts";

describe("what `up` asks Proxmox first", () => {
  const proxmox = new FakeProxmox();
  const rack = rackPlan();
  const built = Object.fromEntries(
    rack.vms.map(({ name, vmId, proxmoxNode }) => [name, { vmId, proxmoxNode, rebuild: "" }]),
  );
  const checked = (
    vms: object,
    { endpoint = proxmox.settings.endpoint, token = proxmox.world.token, resources = {} } = {},
  ) =>
    checkProxmox({
      plan: { ...rack, proxmox: { ...rack.proxmox, api: { ...proxmox.settings, endpoint } } },
      own: { outputs: { vms } },
      readResources: () => Promise.resolve(resources),
      reveal: () => Promise.resolve(token),
    });
  const check = async (...args: Parameters<typeof checked>) => (await checked(...args)).warnings;
  const rollBack = (name: string, vmid: number): void => {
    proxmox.world.addVm({ vmid, name });
    proxmox.world.tasks.push({ upid: name, type: "qmrollback", id: String(vmid), starttime: 86_400 });
  };
  const inState = (type: string, name: string) => ({
    [`urn:pulumi:rack::isthmus::${type}::${name}`]: { type, outputs: {} },
  });
  const nobody = { endpoint: "https://127.0.0.1:9" };

  it("is everything before it creates a VM", async () => {
    assert.deepEqual(await check({}), []);
    await assert.rejects(check({}, { token: "wrong" }), /Nothing was changed.*\n.* the token .* is unknown/);
    await assert.rejects(check({}, nobody), /Nothing was changed.*\n.* does not answer/);
    proxmox.world.addVm({ vmid: 202, name: "nas" });
    await assert.rejects(check({}), /server-2: id 202 is taken by nas[^]*ISTHMUS_SKIP_DOCTOR=1/);
  });

  describe("of a VM that it is to create, and that is there", () => {
    const files = inState("proxmoxve:index/fileLegacy:FileLegacy", "server-1-user-data");
    const leave = (config: object = {}): void => {
      const vm = proxmox.world.addVm({ vmid: 201, name: "server-1" });
      Object.assign(vm.config, { description: "Managed by Isthmus: change the stack file, not the VM.\n" }, config);
    };

    it("imports it if this stack began it and has not recorded it", async () => {
      leave();
      assert.deepEqual((await checked({}, { resources: files })).imports, { "server-1": "pve-1/201" });
      const resources = { ...files, ...inState("proxmoxve:index/vmLegacy:VmLegacy", "server-1-vm") };
      assert.deepEqual((await checked({}, { resources })).imports, {});
    });

    it("refuses it in a stack that has lost its state", async () => {
      leave();
      await assert.rejects(checked({}), /VM 201 has this name already, but this stack never began/);
    });

    for (const [config, why] of [
      [{ description: "Family photos" }, /but its notes are not/],
      [{ cicustom: undefined }, /but it does not start from isthmus:snippets/],
    ] as const)
      it(`refuses it with another ${Object.keys(config).join()}`, async () => {
        leave(config);
        await assert.rejects(checked({}, { resources: files }), why);
      });

    it("tells a creation that still runs from one that died with its host", async () => {
      proxmox.world.vms.push({
        vmid: 201,
        name: "VM 201",
        node: "pve-1",
        lock: "create",
        config: {},
        pending: {},
        snapshots: [],
      });
      const task = { upid: "1", type: "qmcreate", id: "201", starttime: 1 };
      proxmox.world.tasks = [task];
      await assert.rejects(checked({}), /Proxmox is still creating VM 201/);
      proxmox.world.tasks = [{ ...task, endtime: 2, status: "unexpected status" }];
      await assert.rejects(checked({}), /died, as when pve-1 loses power\n.*qm unlock 201/);
      proxmox.world.tasks = [{ ...task, endtime: 2, status: "OK" }];
      await assert.rejects(checked({}), /id 201 is taken by a guest that the token may not see/);
    });
  });

  it("stops no other run for a full storage, a wrong token or a Proxmox that is away", async () => {
    proxmox.world.nodes["pve-1"].disks.avail = 0;
    assert.deepEqual(await check(built), []);
    assert.match((await check(built, { token: "wrong" })).join(), /was not asked .* with 401/);
    assert.match((await check(built, nobody)).join(), /was not asked .* does not answer/);
  });

  it("refuses servers that were rolled back, and lets them be rebuilt one at a time", async () => {
    rollBack("server-1", 201);
    rollBack("server-2", 202);
    await assert.rejects(check(built), /server-1: it was restored or rolled back .*\n.*`nodes.server-1.vm.rebuild`/);
    const resources = inState("proxmoxve:index/vmLegacy:VmLegacy", "server-1-vm");
    assert.deepEqual(
      await check({ ...built, "server-1": { ...built["server-1"], rebuild: "before" } }, { resources }),
      [],
    );
  });
});
