import assert from "node:assert/strict";
import { referencesIn } from "@isthmus/core";
import fc from "fast-check";
import { checkVms } from "./check.ts";
import { renderMetaData } from "./cloud-init.ts";
import { exampleSite, planOf } from "./testing.ts";
import { cloneLanes, planVms } from "./plan.ts";
import type { SiteVms, VmNode } from "./plan-types.ts";

describe("the plan of a VM", () => {
  it("is its own facts and the site's", () => {
    const { userData, metaData, ...plan } = planOf("k3s-a-agent-1");
    assert.deepEqual(plan, {
      name: "k3s-a-agent-1",
      host: "pve-a-1",
      proxmoxNode: "pve1",
      vmId: 2011,
      cores: 2,
      cpuType: "x86-64-v2-AES",
      memoryMebibytes: 8192,
      disks: [
        {
          interface: "scsi0",
          datastore: "local-lvm",
          sizeGibibytes: 40,
          image: "local:import/isthmus-site-a-pve-a-1.qcow2",
        },
        { interface: "scsi1", datastore: "local-lvm", sizeGibibytes: 1024 },
      ],
      bridge: "vmbr0",
      vlan: 20,
      address: "10.0.20.11/24",
      gateway: "10.0.20.1",
      nameservers: ["10.0.20.1"],
      searchDomain: "site-a.home.arpa",
      tags: ["agent", "isthmus", "site-a"],
      startOrder: 20,
      guestAgent: false,
      holdsData: true,
      user: "isthmus",
      snippetDatastore: "local",
      userDataFile: {
        fileName: "isthmus-k3s-a-agent-1-user-data.yaml",
        fileId: "local:snippets/isthmus-k3s-a-agent-1-user-data.yaml",
      },
      metaDataFile: {
        fileName: "isthmus-k3s-a-agent-1-meta-data.yaml",
        fileId: "local:snippets/isthmus-k3s-a-agent-1-meta-data.yaml",
      },
      from: "Pulumi.site-a.yaml#/nodes/k3s-a-agent-1",
    });
    assert.deepEqual(referencesIn(userData), [
      { $generated: "ssh-host-key/k3s-a-agent-1", part: "privateKey" },
      { $generated: "ssh-host-key/k3s-a-agent-1", part: "publicKey" },
    ]);
    assert.equal(renderMetaData(metaData), "instance-id: k3s-a-agent-1\nlocal-hostname: k3s-a-agent-1\n");
  });

  it("protects etcd servers and data disks, and starts servers first", () => {
    const plans = planVms(exampleSite).vms;
    assert.deepEqual(
      plans.map(({ holdsData, startOrder }) => [holdsData, startOrder]),
      [
        [true, 10],
        [true, 20],
        [false, 5],
      ],
    );
  });

  it("has the image once on each host that needs it", () => {
    assert.deepEqual(
      planVms(exampleSite).images.map(({ host, proxmoxNode, file }) => [host, proxmoxNode, file.fileId]),
      [
        ["pve-a-1", "pve1", "local:import/isthmus-site-a-pve-a-1.qcow2"],
        ["pve-a-2", "pve2", "local:import/isthmus-site-a-pve-a-2.qcow2"],
      ],
    );
    const [first] = planVms(exampleSite).images;
    assert.equal(first?.checksumAlgorithm, "sha512");
    assert.equal(first.checksum.length, 128);
  });
});

const sites: fc.Arbitrary<SiteVms> = fc
  .array(
    fc.record({
      host: fc.constantFrom("pve-a-1", "pve-a-2"),
      role: fc.constantFrom("server" as const, "agent" as const),
      cores: fc.integer({ min: 1, max: 64 }),
    }),
    { maxLength: 8 },
  )
  .map((drawn) => ({
    ...exampleSite,
    nodes: drawn.map(({ host, role, cores }, index): VmNode => {
      const [template] = exampleSite.nodes;
      assert.ok(template);
      const name = `machine-${index}`;
      const from: VmNode["from"] = `Pulumi.site-a.yaml#/nodes/${name}`;
      const address = `10.0.20.${10 + index}`;
      return { ...template, name, role, host, address, cpu: `${cores}`, vm: { id: 2000 + index }, from };
    }),
  }));

describe("the plans of a site", () => {
  it("change for the machine that changed and no other", () => {
    fc.assert(
      fc.property(sites, fc.nat(), fc.constantFrom("cores", "host", "rebuild", "gone"), (site, pick, what) => {
        fc.pre(site.nodes.length > 0);
        const index = pick % site.nodes.length;
        const nodes = site.nodes.flatMap((node, at): VmNode[] => {
          if (at !== index) return [node];
          if (what === "gone") return [];
          const host = node.host === "pve-a-1" ? "pve-a-2" : "pve-a-1";
          const changes = {
            cores: { cpu: "65" as const },
            host: { host },
            rebuild: { vm: { ...node.vm, rebuild: "now" } },
          };
          return [{ ...node, ...changes[what] }];
        });
        const before = planVms(site).vms;
        const after = planVms({ ...site, nodes }).vms;
        const changed = before.filter(
          (plan) => JSON.stringify(plan) !== JSON.stringify(after.find(({ name }) => name === plan.name)),
        );
        assert.deepEqual(
          changed.map(({ name }) => name),
          [`machine-${index}`],
        );
      }),
    );
  });

  it("are made few at a time on each host, whatever the width", () => {
    fc.assert(
      fc.property(sites, fc.integer({ min: 1, max: 4 }), (site, width) => {
        const plans = planVms(site).vms;
        const lanes = cloneLanes(plans, width);
        for (const host of ["pve-a-1", "pve-a-2"]) {
          const onHost = plans.filter((plan) => plan.host === host).map(({ name }) => name);
          const heads = onHost.filter((name) => lanes[name] === undefined);
          assert.equal(heads.length, Math.min(width, onHost.length));
          const before = onHost.flatMap((name) => lanes[name] ?? []);
          assert.equal(new Set(before).size, before.length, "a lane forks");
          for (const name of onHost) {
            const earlier = lanes[name];
            if (earlier !== undefined)
              assert.ok(onHost.indexOf(earlier) < onHost.indexOf(name) && onHost.includes(earlier));
          }
        }
      }),
    );
  });

  it("have ids of their own, or say which two have the same", () => {
    fc.assert(
      fc.property(sites, fc.nat(), fc.nat(), (site, a, b) => {
        fc.pre(site.nodes.length > 1 && a % site.nodes.length !== b % site.nodes.length);
        assert.deepEqual(checkVms(site), []);
        const [taken, thief] = [site.nodes[a % site.nodes.length], site.nodes[b % site.nodes.length]];
        assert.ok(taken && thief);
        const nodes = site.nodes.map((node) =>
          node === thief ? { ...node, vm: { ...node.vm, id: taken.vm.id } } : node,
        );
        const [only, ...others] = checkVms({ ...site, nodes });
        assert.deepEqual(others, []);
        assert.equal(only?.rule, "vm-id-twice");
        assert.match(only.problem, new RegExp(`${taken.vm.id}.*(${taken.name}|${thief.name})`));
      }),
    );
  });
});

describe("checkVms", () => {
  const [server, agent, other] = exampleSite.nodes;
  assert.ok(server && agent && other);

  it("lets hosts outside the cluster use the same id", () => {
    const { proxmox } = exampleSite;
    const api = { ...proxmox.api, endpoint: "https://pve-a-2:8006" };
    const apart = {
      ...proxmox,
      hypervisors: { ...proxmox.hypervisors, "pve-a-2": { node: "pve", address: "10.0.10.12", api } },
    };
    const nodes = [server, { ...other, vm: { ...other.vm, id: server.vm.id } }];
    assert.deepEqual(checkVms({ ...exampleSite, nodes, proxmox: apart }), []);
    assert.equal(checkVms({ ...exampleSite, nodes }).length, 1);
  });

  it("sees a MAC address that two machines have", () => {
    const nodes = [other, { ...agent, vm: { ...agent.vm, mac: other.vm.mac } }];
    assert.deepEqual(
      checkVms({ ...exampleSite, nodes }).map(({ rule, at }) => [rule, at]),
      [["mac-twice", "Pulumi.site-a.yaml#/nodes/k3s-a-agent-1/vm/mac"]],
    );
  });
});
