import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { passes, published } from "../../../tests/kits/proxmox/published.ts";
import { FakeProxmox } from "../../../tests/kits/proxmox/server.ts";
import { connectedTo, rackPlan } from "../../../tests/kits/proxmox/site.ts";
import { gibibyte, type FakeVm, type World } from "../../../tests/kits/proxmox/world.ts";
import { examine } from "./examine.ts";
import { comparePublishedChecksum } from "./image.ts";

const server = (world: World, more: Partial<FakeVm> = {}) => world.addVm({ vmid: 201, name: "server-1", ...more });
const history = (world: World, ...types: string[]) => {
  server(world);
  world.tasks = types.map((type, index) => ({ upid: type, type, id: "201", starttime: 86_400 * (index + 1) }));
};

/** What is said, and what is wrong. */
const mistakes: Readonly<Record<string, (world: World) => unknown>> = {
  "the token isthmus@pve!isthmus is unknown": (w) => (w.token = "another"),
  "has none of the privileges": (w) => (w.pveum = []),
  "it runs Proxmox VE 8.4.1": (w) => (w.version = "8.4.1"),
  "pve-2: its status is offline": (w) => (w.nodes["pve-2"].status = "offline"),
  'Proxmox has no node "pve-3"': (w) => Reflect.deleteProperty(w.nodes, "pve-3"),
  'there is no pool "isthmus"': (w) => (w.pool = "other"),
  "the datacenter's firewall is off": (w) => (w.firewall = 0),
  'pve-3: there is no storage "local-zfs"': (w) => (w.nodes["pve-3"].disks.storage = "local-lvm"),
  "pve-1: storage local-lvm is not active": (w) => (w.nodes["pve-1"].disks.active = 0),
  "pve-2: storage local-lvm has 79 GiB free, and 80 GiB are needed": (w) =>
    (w.nodes["pve-2"].disks.avail = 79 * gibibyte),
  "all hosts: storage ceph has 1 GiB free, and 40 GiB": (w) => (w.storages.ceph.avail = gibibyte),
  "storage pbs is full": (w) => (w.storages.pbs.avail = 0),
  "it does not take the content type import": (w) => (w.storages.isthmus.content = "snippets"),
  "agent-1: it cannot fail over: storage ceph": (w) => (w.storages.ceph.shared = 0),
  'pve-3: there is no bridge "vmbr1"': (w) => (w.nodes["pve-3"].bridge.iface = "vmbr0"),
  "bridge vmbr0 is not active": (w) => (w.nodes["pve-1"].bridge.active = 0),
  "carries the VLANs 2-19 200, not 20": (w) => (w.nodes["pve-2"].bridge.bridge_vids = "2-19 200"),
  'there is no USB mapping "zigbee"': (w) => (w.usb.id = "zwave"),
  'USB mapping "zigbee": unplugged': (w) => w.usb.errors.push({ severity: "error", message: "unplugged" }),
  'PCI mapping "gpu" has 0 of the 1': (w) => (w.pci.map = ["node=pve-22"]),
  "id 201 is taken by nas": (w) => server(w, { name: "nas" }),
  "id 201 is taken by a guest that the token may not see": (w) => server(w, { pool: "other" }),
  "it is locked (backup)": (w) => server(w, { lock: "backup" }),
  "its HA rule keeps it from migrating": (w) => server(w, { node: "pve-2", hastate: "started" }),
  "its devices keep it from migrating": (w) => w.addVm({ vmid: 212, name: "agent-2" }),
  "cannot shrink from 1024 to 40 GiB": (w) => server(w, { config: { scsi0: "local-lvm:a,size=1T" } }),
  "disk scsi0 is on nas, not on local-lvm": (w) => server(w, { config: { scsi0: "nas:a,size=40G" } }),
  "its cloud-init files move to isthmus": (w) => server(w, { config: { cicustom: "user=local:snippets/a.yaml" } }),
  "its storage cannot take snapshots": (w) => [server(w), (w.takesSnapshots = false)],
  "rolled back on 1970-01-03, after which its etcd member": (w) => {
    history(w, "qmcreate", "qmrollback");
  },
  "restored or rolled back on 1970-01-02": (w) => {
    history(w, "qmrestore");
  },
};

/** What the provider calls for the resources of the fixture. */
const vm = "/nodes/{node}/qemu/{vmid}";
const callsOfProvider = [
  ...["config", "resize", "firewall/options"].map((path) => `PUT ${vm}/${path}`),
  ...["status/start", "status/stop", "migrate", "firewall/rules"].map((path) => `POST ${vm}/${path}`),
  ...["backup", "ha/rules", "ha/resources"].flatMap((path) => [`POST /cluster/${path}`, `GET /cluster/${path}`]),
  ...[`DELETE ${vm}`, "GET /storage/{storage}", "POST /nodes/{node}/storage/{storage}/download-url"],
];

describe("what doctor asks Proxmox", function () {
  const proxmox = new FakeProxmox();
  const plan = rackPlan();
  const found = (planned = plan) => examine(connectedTo(proxmox, planned));

  it("finds nothing where the guides were followed, and only reads", async () => {
    assert.deepEqual(await found(), []);
    assert.ok(proxmox.asked.every((route) => route.startsWith("GET ")));
  });

  for (const [said, spoil] of Object.entries(mistakes)) {
    it(`says once: ${said}`, async () => {
      const connected = connectedTo(proxmox, plan);
      spoil(proxmox.world);
      const lines = (await examine(connected)).map(({ what, problem, fix }) => `${what}: ${problem} ${fix}`);
      assert.ok(lines.length === 1 && lines[0]?.includes(said), lines.join("\n"));
      assert.doesNotMatch(lines.join(), /c0ffee/);
    });
  }

  it("needs no room for disks that exist, and accepts a VM that was rebuilt after its restore", async () => {
    history(proxmox.world, "qmrestore", "qmcreate");
    proxmox.world.nodes["pve-1"].disks.avail = gibibyte;
    assert.deepEqual(await found(), []);
  });

  it("misses each single privilege of the guides, and prints lines that grant it", async () => {
    const whole = proxmox.world.pveum;
    const granted = whole.flatMap((line, index) =>
      (/--privs "(.*)"/.exec(line)?.[1]?.split(" ") ?? []).map((privilege) => ({ line, index, privilege })),
    );
    assert.ok(granted.length > 25);
    for (const { line, index, privilege } of granted) {
      proxmox.world.pveum = whole.with(index, line.replace(new RegExp(`${privilege}\\b`), ""));
      const findings = await found();
      assert.ok(
        findings.length > 0 && findings.every(({ problem }) => problem.includes(`lacks ${privilege} on`)),
        line,
      );
      proxmox.world.pveum.push(...findings.map(({ fix }) => fix));
      assert.deepEqual(await found(), []);
    }
  });

  it("needs no right to change the datacenter or other VMs without tags, start order and backups", async () => {
    proxmox.world.pveum = proxmox.world.pveum.filter((line) => !/add Isthmus(Datacenter|Tags)/.test(line));
    const edits = {
      "backup: {": "defaultTags: false\n      defaultStartOrder: false\n      # {",
      ", tags: [media]": "",
    };
    assert.deepEqual(await found(rackPlan(edits)), []);
  });

  it("names each host that cannot download the image", async () => {
    proxmox.world.hasImage = false;
    assert.deepEqual(
      (await found()).map(({ what, problem }) => problem.includes("404") && what),
      ["pve-1", "pve-2", "pve-3"],
    );
  });

  it("compares the image's checksum with the list beside it, in both forms of such lists", async () => {
    const lists = createServer(({ url }, response) =>
      response.end(url === "/1/SHA256SUMS" ? "aa  a.img\nbb *b.img\n" : ""),
    );
    await once(lists.listen(0, "127.0.0.1").unref(), "listening");
    const compared = (file: string) =>
      comparePublishedChecksum({
        ...(plan.images[0] ?? assert.fail()),
        checksum: "aa",
        url: `http://127.0.0.1:${(lists.address() as AddressInfo).port}/1/${file}`,
      });
    assert.deepEqual(await compared("a.img"), []);
    assert.match((await compared("b.img"))?.[0]?.fix ?? "", /`sha256:bb`/);
    assert.equal(await compared("c.img"), undefined);
    lists.close();
  });

  if (published !== undefined) {
    it("the guides' token passes the published checks of the provider's calls, and cannot delete other VMs", () => {
      server(proxmox.world);
      const may = (route: string, vmid = "201") =>
        passes(published?.get(route)?.permissions.check ?? assert.fail(route), proxmox.world, {
          vmid,
          node: "pve-1",
          storage: "isthmus",
        });
      assert.deepEqual(
        callsOfProvider.filter((route) => !may(route)),
        [],
      );
      assert.deepEqual([may(`DELETE ${vm}`, "100"), may("POST /nodes/{node}/termproxy")], [false, false]);
    });
  }
});
