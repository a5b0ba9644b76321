/** Backup job, HA, devices and firewall of VMs under the real engine, and commands that read the token from the stack. */
import assert from "node:assert/strict";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { getAt } from "@isthmus/core";

import { must, needsPulumi, type Stack } from "../kits/engine/harness.ts";
import { canaries, repository, summary, TwoSites } from "../kits/fleets/two-sites.ts";
import { inOrder } from "../kits/in-order.ts";
import { FakeProxmox } from "../kits/proxmox/server.ts";

describe("a site that uses all of Proxmox", function () {
  inOrder(this);
  before(needsPulumi);
  const proxmox = new FakeProxmox();
  let sites: TwoSites;
  let rack: Stack;
  const set = (path: string, value: unknown) =>
    sites.edit("Pulumi.rack.yaml", ["config", "isthmus:site", ...path.split(".")], value);
  const things = (kind: string) => sites.fleet.store.list("proxmoxve", proxmox.settings.endpoint, kind);
  const counts = () =>
    ["vm", "backup-job", "ha-resource", "ha-rule", "firewall-rules", "firewall-options"].map(
      (kind) => things(kind).length,
    );
  const input = (kind: string, id: string, path: string) =>
    getAt(things(kind).find(({ key }) => key.at(-1) === id)?.state, `inputs.${path}`);

  before(async () => {
    sites = new TwoSites(repository, join(repository, "tests/kits/proxmox/executor.ts"));
    const { program } = sites.fleet;
    for (const name of ["site-a", "site-b"]) rmSync(join(program, `Pulumi.${name}.yaml`));
    writeFileSync(
      join(program, "Pulumi.rack.yaml"),
      readFileSync(join(repository, "config/fixtures/valid/proxmox-cluster/Pulumi.rack.yaml")),
    );
    for (const [key, value] of Object.entries({ sites: ["rack"], overlay: undefined }))
      sites.edit("Pulumi.yaml", ["config", "isthmus:fleet", "value", key], value);
    // Nothing that doctor asks leaves this computer.
    set("proxmox.api.endpoint", proxmox.settings.endpoint);
    set("proxmox.image.url", `${proxmox.settings.endpoint}/20261017/image.img`);
    set("services", {});
    set("pools", {});
    rack = sites.fleet.stack("rack");
    await rack.init();
    await rack.configure(
      {},
      Object.fromEntries(Object.entries(canaries).filter(([name]) => /proxmox|sshKey/.test(name))),
    );
  });
  after(() => {
    sites.dispose();
  });

  it("is examined by doctor, with the stack's token and the CA of SSL_CERT_FILE", async () => {
    const env = { SSL_CERT_FILE: join(sites.fleet.program, "../ca.pem") };
    writeFileSync(env.SSL_CERT_FILE, proxmox.pem);
    const wrong = await sites.tool("doctor", [], env);
    assert.match(wrong.stdout, /proxmox: rack: .* the token isthmus@pve!isthmus is unknown/, wrong.stderr);
    proxmox.world.token = canaries["isthmus:secrets.proxmoxToken"];
    const right = await sites.tool("doctor", [], env);
    assert.match(right.stdout, /proxmox: rack is ready for its VMs/);
    assert.deepEqual([wrong.exitCode, right.exitCode], [1, 0]);
    proxmox.world.addVm({ vmid: 201, name: "server-1", pending: { cores: 4 } });
    const pending = await sites.tool("power-cycle", ["rack", "--dry-run", "--only", "server-1"], env);
    assert.equal(pending.stdout, "server-1: cores pending");
  });

  /** For a run that asks the stand-in as it would ask Proxmox. */
  const asking = () => {
    proxmox.world.token = canaries["isthmus:secrets.proxmoxToken"];
    const ca = join(sites.fleet.program, "../ca.pem");
    return { env: { SSL_CERT_FILE: ca, ISTHMUS_SKIP_DOCTOR: "", ISTHMUS_SIM_SNAPSHOTS: "1" } };
  };

  it("is refused by `up` before anything is made, where an id is taken", async () => {
    proxmox.world.addVm({ vmid: 202, name: "nas" });
    const { stdout, stderr } = await rack.up(asking());
    assert.match(stdout + stderr, /server-2: id 202 is taken by nas/);
    assert.deepEqual(sites.fleet.calls({ package: "proxmoxve" }), []);
  });

  it("goes up after a run that never heard that Proxmox had created a VM, and keeps that VM", async () => {
    const addAgent = set("nodes.agent-2", undefined);
    must(await rack.up());
    addAgent();
    sites.fleet.setFaults([{ id: "lost", name: "agent-2-vm", method: "create", nth: 1, when: "after", do: "fail" }]);
    assert.notEqual((await rack.up()).exitCode, 0);
    for (const { key } of things("vm")) {
      const id = key.at(-1) ?? "";
      const given = (path: string): string => String(input("vm", id, path));
      const { config } = proxmox.world.addVm({ vmid: Number(id), name: given("name"), node: given("nodeName") });
      config["description"] = given("description");
      config["scsi0"] = `${given("disks.0.datastoreId")}:vm-${id}-disk-0,size=3G`;
    }
    const { SSL_CERT_FILE, ISTHMUS_SKIP_DOCTOR } = asking().env;
    const done = summary(must(await rack.up({ env: { SSL_CERT_FILE, ISTHMUS_SKIP_DOCTOR } })));
    assert.deepEqual(
      done.filter((step) => step.startsWith("import")),
      ["import agent-2-vm"],
    );
    assert.deepEqual(sites.fleet.calls({ package: "proxmoxve", method: "delete" }), []);
    assert.deepEqual(counts(), [5, 1, 4, 5, 5, 5]);
    assert.deepEqual(input("vm", "212", "usbs"), [{ mapping: "zigbee" }]);
    assert.deepEqual(input("vm", "212", "hostpcis"), [
      { device: "hostpci0", mapping: "gpu", pcie: true, rombar: true },
    ]);
    assert.deepEqual(input("vm", "203", "networkDevices"), [
      { bridge: "vmbr1", model: "virtio", vlanId: 20, firewall: true },
    ]);
    assert.equal(input("ha-rule", "isthmus-vm-201", "strict"), true);
    assert.equal(input("ha-rule", "isthmus-rack-servers", "affinity"), "negative");
  });

  it("has a snapshot of each VM while k3s is upgraded on it, and keeps that of a failed upgrade", async () => {
    const ids = { "server-1": 201, "server-2": 202, "server-3": 203, "agent-1": 211, "agent-2": 212 };
    const vms = Object.entries(ids).map(([name, vmid]) => proxmox.world.addVm({ vmid, name }));
    const kept = () => vms.flatMap(({ name, snapshots }) => snapshots.map((one) => `${name}: ${one["description"]}`));
    const runs = () => sites.fleet.calls({ method: "run" }).map(({ name }) => name);
    const before = runs().length;
    const undo = [set("kubernetes.version", "v1.34.9+k3s1"), set("kubernetes.checksums", undefined)];
    sites.fleet.setAnswers([{ command: "install-server", host: "10.0.20.12", exitCode: 1 }]);
    await rack.up({ ...asking(), args: ["--continue-on-error"] });
    assert.match(kept().join("\n"), /^server-2: For reading files only. After a rollback its etcd member .*$/);
    assert.deepEqual(
      runs()
        .slice(before)
        .filter((name) => /(take|remove|k3s)-server-1$/.test(name)),
      ["rack-vm-snapshots-take-server-1", "rack-k3s-server-1", "rack-vm-snapshots-remove-server-1"],
    );

    for (const edit of undo.reverse()) edit();
    sites.fleet.setAnswers([]);
    must(await rack.up(asking()));
    assert.deepEqual(kept(), []);
  });

  it("gives a rebuilt VM what Proxmox deleted with the old one", async () => {
    const vm = things("vm").find(({ key }) => key.at(-1) === "202") ?? assert.fail();
    must(await sites.fleet.pulumi(["state", "unprotect", vm.urn, "--yes", "--stack", "rack"]));
    set("nodes.server-2.vm.rebuild", "now");
    const done = summary(must(await rack.up({ env: { ISTHMUS_REPLACE: "server-2" } })));
    for (const rule of ["server-2-ha-hosts", "rack-servers-apart"])
      assert.ok(done.includes(`replace ${rule}`), done.join());
    assert.deepEqual(counts(), [5, 1, 4, 5, 5, 5]);
  });

  it("finishes a rebuild that never heard of the new VM, after `recover`", async () => {
    const vm = things("vm").find(({ key }) => key.at(-1) === "211") ?? assert.fail();
    must(await sites.fleet.pulumi(["state", "unprotect", vm.urn, "--yes", "--stack", "rack"]));
    set("nodes.agent-1.vm.rebuild", "now");
    const consent = { env: { ISTHMUS_REPLACE: "agent-1" } };
    sites.fleet.setFaults([{ id: "again", name: "agent-1-vm", method: "create", nth: 1, when: "after", do: "fail" }]);
    assert.notEqual((await rack.up(consent)).exitCode, 0);
    const { stdout, stderr } = await sites.tool("recover", ["rack", "--confirm", "rack"]);
    assert.match(stdout, /agent-1-vm exists, and was added to the state/, stdout + stderr);
    const done = summary(must(await rack.up(consent)));
    assert.deepEqual(
      done.filter((step) => /(replace|create).* agent-1-vm$/.test(step)),
      [],
    );
    assert.deepEqual(counts(), [5, 1, 4, 5, 5, 5]);
  });

  it("keeps its VMs when all of that is switched off", async () => {
    for (const key of ["proxmox.backup", "proxmox.highAvailability", "proxmox.firewall", "nodes.agent-1.vm.failoverTo"])
      set(key, undefined);
    assert.deepEqual(
      summary(must(await rack.up())).filter((step) => step.includes("replace")),
      [],
    );
    assert.deepEqual(counts(), [5, 0, 0, 0, 0, 0]);
  });
});
