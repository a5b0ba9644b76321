/** What Proxmox keeps beside a VM, and deletes with it: firewall rules and HA settings. A rebuilt VM gets them again. */
import { OptionsLegacy } from "@muhlba91/pulumi-proxmoxve/firewall/optionsLegacy.js";
import { RulesLegacy } from "@muhlba91/pulumi-proxmoxve/firewall/rulesLegacy.js";
import { Haresource } from "@muhlba91/pulumi-proxmoxve/haresource.js";
import { Harule } from "@muhlba91/pulumi-proxmoxve/harule.js";
import type { ProviderResource, Resource } from "@pulumi/pulumi";
import type { HaPlan, VmPlan } from "./plan-types.ts";

interface RegisteredVm {
  readonly plan: VmPlan;
  readonly vm: Resource;
  readonly provider: ProviderResource;
}

const incarnation = ({ plan }: RegisteredVm): string => `${plan.vmId}/${plan.rebuild ?? ""}`;
const haId = ({ plan }: RegisteredVm): string => `vm:${plan.vmId}`;

const attachedTo = (one: RegisteredVm, parent: Resource) => ({
  parent,
  provider: one.provider,
  dependsOn: [one.vm],
  replacementTrigger: incarnation(one),
  deleteBeforeReplace: true,
});

export function registerFirewall(one: RegisteredVm, parent: Resource): void {
  const { name, proxmoxNode: nodeName, vmId, firewall } = one.plan;
  if (firewall === undefined) return;
  const options = attachedTo(one, parent);
  const rules = new RulesLegacy(
    `${name}-vm-firewall-rules`,
    { nodeName, vmId, rules: firewall.map((rule) => ({ type: "in", ...rule })) },
    options,
  );
  // The last rules refuse, not the policy: the provider leaves options behind when it deletes the rules.
  const policies = { inputPolicy: "ACCEPT", outputPolicy: "ACCEPT" };
  new OptionsLegacy(
    `${name}-vm-firewall`,
    // Pods on a macvlan send from MAC addresses of their own.
    { nodeName, vmId, enabled: true, ...policies, ndp: true, macfilter: false },
    { ...options, dependsOn: [one.vm, rules] },
  );
}

interface HaArgs {
  readonly site: string;
  readonly ha: HaPlan;
  readonly vms: readonly RegisteredVm[];
}

export function registerHa({ site, ha, vms }: HaArgs, parent: Resource): void {
  const rules = vms.flatMap((one) => {
    const nodes = ha.nodes[one.plan.name];
    return nodes === undefined ? [] : [keepOn(nodes, one, parent)];
  });
  const apart = vms.filter(({ plan }) => ha.apart.includes(plan.name));
  const [first] = apart;
  if (first === undefined) return;
  new Harule(
    `${site}-servers-apart`,
    { rule: `isthmus-${site}-servers`, type: "resource-affinity", affinity: "negative", resources: apart.map(haId) },
    { ...attachedTo(first, parent), dependsOn: rules, replacementTrigger: apart.map(incarnation).join(" ") },
  );
}

function keepOn(nodes: HaPlan["nodes"][string], one: RegisteredVm, parent: Resource): Harule {
  const { name, vmId } = one.plan;
  const resource = new Haresource(
    `${name}-ha`,
    { resourceId: haId(one), state: "started", maxRelocate: Object.keys(nodes).length > 1 ? 1 : 0 },
    // So it is deleted before its VM: afterwards, Proxmox refuses that.
    { ...attachedTo(one, parent), replaceWith: [one.vm] },
  );
  return new Harule(
    `${name}-ha-hosts`,
    { rule: `isthmus-vm-${vmId}`, type: "node-affinity", strict: true, nodes, resources: [haId(one)] },
    { ...attachedTo(one, parent), dependsOn: [resource] },
  );
}
