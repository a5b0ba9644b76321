import assert from "node:assert/strict";
import { FakeProxmox } from "../../../tests/kits/proxmox/server.ts";
import { connectedTo, rackPlan } from "../../../tests/kits/proxmox/site.ts";
import { plain } from "../terminal/style.ts";
import { describeBackups, problemsOf } from "./report.ts";
import { backupsOfVm, storedInVms } from "./vms.ts";

describe("backups of VMs", () => {
  const proxmox = new FakeProxmox();
  const plan = rackPlan();
  const stored = storedInVms(plan)[0] ?? assert.fail();
  const now = new Date("2026-12-06T12:00:00Z");
  const observed = async () => ({
    ...stored,
    ...(await backupsOfVm([connectedTo(proxmox, plan)], { vm: "server-1", storage: "pbs" })),
  });
  const backedUp = (vmid: number, time: string, more: object = {}) =>
    proxmox.world.backups.push({
      volid: `pbs:backup/vm/${vmid}/${time}`,
      format: "pbs-vm",
      vmid,
      ctime: Date.parse(time) / 1000,
      size: 2 ** 30,
      ...more,
    });

  it("are due by the longest gap in the job's schedule", () => {
    const gapOf = (schedule: string) => storedInVms(rackPlan({ "wed,sun 03:00": schedule }))[0]?.rpoSeconds;
    assert.deepEqual(
      ["03:00", "sun,wed 03:00", "sat 03:00"].map(gapOf),
      [30, 102, 174].map((hours) => hours * 3600),
    );
  });

  it("outlive the site where their storage stands elsewhere", () => {
    const at = (place: string) => storedInVms(rackPlan({ "storage: pbs,": `storage: pbs, standsAt: ${place},` }))[0];
    assert.deepEqual([stored.offSite, at(plan.site)?.offSite, at("my parents")?.offSite], [undefined, false, true]);
    assert.match(describeBackups([at("my parents") ?? stored], now, plain), /2 copies \(\S+, my parents\), survives/);
  });

  it("count if they are finished, undamaged and of that VM, even when it is gone", async () => {
    backedUp(202, "2026-12-06T03:00:00Z");
    assert.deepEqual(problemsOf(await observed(), now), ["no backup has succeeded yet"]);
    backedUp(201, "2026-12-06T11:00:00Z", { size: 1 });
    backedUp(201, "2026-12-06T03:00:00Z", { verification: { state: "failed", upid: "UPID" } });
    backedUp(201, "2026-11-29T03:00:00Z");
    const [tooOld, damaged] = problemsOf(await observed(), now);
    assert.match(tooOld ?? "", /the last good backup is older than/);
    assert.match(damaged ?? "", /201\/2026-12-06T03:00:00Z did not pass its verification/);
    backedUp(201, "2026-12-06T04:00:00Z", { verification: { state: "ok", upid: "UPID" } });
    assert.deepEqual(problemsOf(await observed(), now), []);
  });

  it("are a problem if Proxmox does not tell", async () => {
    proxmox.world.pveum = proxmox.world.pveum.filter((line) => !line.includes("/storage/pbs"));
    assert.match(problemsOf(await observed(), now).join(), /could not be looked up: Proxmox refused .* 403/);
  });
});
