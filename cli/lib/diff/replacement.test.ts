import assert from "node:assert/strict";
import { replacementsOf } from "@isthmus/proxmox";
import { planStackFiles } from "../../../plan/stack-files.ts";
import { vmsToRemember } from "../../../program/replacements.ts";
import { changes } from "../../../tests/kits/providers/diff.ts";
import type { PackageRules } from "../../../tests/kits/providers/contract.ts";
import { rules as command } from "../../../tests/kits/providers/rules/command.ts";
import { rules as kubernetes } from "../../../tests/kits/providers/rules/kubernetes.ts";
import { rules as proxmoxve } from "../../../tests/kits/providers/rules/proxmoxve.ts";
import { rules as random } from "../../../tests/kits/providers/rules/random.ts";
import { rules as tls } from "../../../tests/kits/providers/rules/tls.ts";
import type { Properties } from "../../../tests/kits/providers/values.ts";
import type { PreviewedResource } from "../preview/resources.ts";
import { differences } from "./differences.ts";
import { judge } from "./replacement.ts";
import { replacingInputs } from "./replacing-inputs.ts";
import { documentAfter } from "./testing.ts";

const packages: Readonly<Record<string, PackageRules>> = { command, kubernetes, proxmoxve, random, tls };

const resource = (more: Partial<PreviewedResource> = {}): PreviewedResource => ({
  type: "kubernetes:core/v1:ConfigMap",
  name: "settings",
  urn: "urn:pulumi:home::isthmus::kubernetes:core/v1:ConfigMap::settings",
  dependsOn: [],
  inputs: { metadata: { name: "settings", namespace: "apps" }, data: { a: "1" } },
  ...more,
});

const judged = (before: PreviewedResource, after: PreviewedResource) =>
  judge(before, after, differences(before.inputs, after.inputs));

describe("what a change does to a resource", function () {
  it("is to replace it where the simulated providers would, for every input of every resource of the default stacks", async () => {
    const { sites } = await documentAfter([]);
    const all = Object.values(sites).flatMap((site) => site.resources);
    const seen = new Set<string>();
    for (const one of all) {
      const rules = packages[one.type.split(":")[0] ?? ""]?.resource(one.type);
      if (rules === undefined || seen.has(one.type)) continue;
      seen.add(one.type);
      for (const key of Object.keys(one.inputs)) {
        // The plan gives an object of Kubernetes its kind by its type.
        if (["apiVersion", "kind"].includes(key)) continue;
        const after = { ...one, inputs: { ...one.inputs, [key]: "something else" } };
        const [was, is] = [one.inputs, after.inputs] as [Properties, Properties];
        const world = { config: { enableSecretMutable: true, enableConfigMapMutable: true } };
        const replaces = changes(was, is).some(
          (change) =>
            rules.update === undefined || rules.replaces?.(change, { world, before: was, after: is } as never) === true,
        );
        assert.equal(judged(one, after).action, replaces ? "replaced" : "changed", `${one.type}: ${key}`);
      }
    }
    assert.ok(seen.size > 25);
  });

  it("knows every type that the program registers", async () => {
    const { sites } = await documentAfter([]);
    const types = new Set(Object.values(sites).flatMap(({ resources }) => resources.map(({ type }) => type)));
    const unknown = [...types].filter((type) => !type.startsWith("isthmus:") && replacingInputs(type) === undefined);
    assert.deepEqual(unknown, []);
  });

  it("replaces the VMs that the program itself would refuse to replace together", async () => {
    const edits = [
      { file: "Pulumi.site-a.yaml", replace: "id: 2011,", with: "id: 2099," },
      { file: "Pulumi.site-a.yaml", replace: "id: 2012,", with: "id: 2012, rebuild: now," },
      {
        file: "Pulumi.site-a.yaml",
        replace: "vm: { host: pve-a-3, id: 2016, cores: 4,",
        with: "vm: { host: pve-a-2, id: 2016, cores: 5,",
      },
    ];
    const [base, head] = [await documentAfter([]), await documentAfter(edits)];
    const planned = planStackFiles(process.cwd());
    assert.ok("fleet" in planned);
    const [site] = planned.fleet.sites;
    assert.ok(site?.machines.virtual);
    const vms = site.machines.virtual.vms.map((vm) => ({
      ...vm,
      ...(vm.vmId === 2011 ? { vmId: 2099 } : {}),
      ...(vm.vmId === 2012 ? { rebuild: "now" } : {}),
      ...(vm.vmId === 2016 ? { host: "pve-a-2", cores: 5 } : {}),
    }));
    const own = replacementsOf({ ...site.machines.virtual, vms }, new Map(Object.entries(vmsToRemember(site))));
    const former = new Map((base.sites["site-a"]?.resources ?? []).map((one) => [one.urn, one]));
    const replaced = (head.sites["site-a"]?.resources ?? []).filter((one) => {
      const was = former.get(one.urn);
      return one.type.endsWith(":VmLegacy") && was !== undefined && judged(was, one).action === "replaced";
    });
    assert.deepEqual(
      replaced.map(({ name }) => name),
      own.map(({ name }) => `${name}-vm`),
    );
    assert.deepEqual(own.length, 2);
  });

  it("says why it is replaced", () => {
    const other = resource({ inputs: { metadata: { name: "other", namespace: "apps" }, data: { a: "1" } } });
    assert.deepEqual(judged(resource(), other), {
      action: "replaced",
      because: "metadata.name cannot change in place",
    });
    assert.deepEqual(judged(resource(), resource({ replacementTrigger: "now" })), {
      action: "replaced",
      because: "the stack file asks for a new one",
    });
    const stated = resource({ replaceOnChanges: ["data[*]"], inputs: { data: { a: "2" } } });
    assert.match(judged(resource({ inputs: { data: { a: "1" } } }), stated).because ?? "", /^data\.a cannot/);
  });

  it("is for the engine to know where nothing is known of the type, or it gets another provider", () => {
    const pod = (image: string) => resource({ type: "kubernetes:core/v1:Pod", inputs: { spec: { image } } });
    assert.deepEqual(judged(pod("a:1"), pod("a:2")), {
      action: "may be replaced",
      because: "only the engine knows whether spec.image can change in place",
    });
    assert.equal(judged(resource(), resource({ provider: "urn:other" })).action, "may be replaced");
    assert.deepEqual(judged(resource(), resource()), { action: "changed" });
  });
});
