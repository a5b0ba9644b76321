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
  const check = (vms: object, { endpoint = proxmox.settings.endpoint, token = proxmox.world.token } = {}) =>
    checkProxmox({
      plan: { ...rack, proxmox: { ...rack.proxmox, api: { ...proxmox.settings, endpoint } } },
      own: { outputs: { vms } },
      reveal: () => Promise.resolve(token),
    });
  const rollBack = (name: string, vmid: number): void => {
    proxmox.world.addVm({ vmid, name });
    proxmox.world.tasks.push({ upid: name, type: "qmrollback", id: String(vmid), starttime: 86_400 });
  };
  const nobody = { endpoint: "https://127.0.0.1:9" };

  it("is everything before it creates a VM", async () => {
    assert.deepEqual(await check({}), []);
    await assert.rejects(check({}, { token: "wrong" }), /Nothing was changed.*\n.* the token .* is unknown/);
    await assert.rejects(check({}, nobody), /Nothing was changed.*\n.* does not answer/);
    proxmox.world.addVm({ vmid: 202, name: "nas" });
    await assert.rejects(check({}), /server-2: id 202 is taken by nas[^]*ISTHMUS_SKIP_DOCTOR=1/);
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
    assert.deepEqual(await check({ ...built, "server-1": { ...built["server-1"], rebuild: "before" } }), []);
  });
});
