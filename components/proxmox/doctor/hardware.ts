import { unique } from "@isthmus/core";
import { z } from "zod";
import type { ProxmoxApi } from "../client/api.ts";
import type { DoctorFinding } from "./finding.ts";
import { flag, type Host } from "./host.ts";

const bridgeShape = z.object({
  iface: z.string(),
  active: flag,
  type: z.string(),
  bridge_vlan_aware: flag,
  bridge_vids: z.coerce.string().default("2-4094"),
});

/** With the virtual networks of SDN. */
export const bridgesOn = (api: ProxmoxApi, node: string): Promise<z.output<typeof bridgeShape>[]> =>
  api.get(`/nodes/${node}/network`, z.array(bridgeShape), { type: "any_bridge" });

/** On a bridge that is not VLAN aware, any tag works: Proxmox makes a further bridge for it. */
export async function checkBridges({ api, name: what, node, vms }: Host): Promise<DoctorFinding[]> {
  const bridges = await bridgesOn(api, node);
  return vms
    .flatMap((vm) => [vm, ...(vm.alsoIn ?? [])])
    .flatMap(({ bridge, vlan }) => {
      const found = bridges.find(({ iface }) => iface === bridge);
      if (found === undefined) {
        const fix = `create it, or name another in \`hosts.${what}.bridges\`; the token sees: ${bridges.map(({ iface }) => iface).join(", ") || "none"}`;
        return [{ what, problem: `there is no bridge "${bridge}"`, fix }];
      }
      if (!found.active)
        return [{ what, problem: `bridge ${bridge} is not active`, fix: "apply the host's network configuration" }];
      if (vlan === undefined || !found.bridge_vlan_aware || carries(found.bridge_vids, vlan)) return [];
      return [
        {
          what,
          problem: `bridge ${bridge} carries the VLANs ${found.bridge_vids}, not ${vlan}`,
          fix: "add it to the bridge's VLAN IDs, or correct `vlan` of the network",
        },
      ];
    });
}

/** `ids`: such as `10 20-29`. VLAN 1 is the bridge's untagged one. */
const carries = (ids: string, vlan: number): boolean =>
  vlan === 1 ||
  ids.split(/[\s,;]+/).some((range) => {
    const [first = 0, last = first] = range.split("-").map(Number);
    return first <= vlan && vlan <= last;
  });

const diagnoses = z.array(z.object({ message: z.string() })).default([]);
/** What is wrong is in `checks` for PCI, and in `errors` for USB. */
const mappings = z.array(z.object({ id: z.string(), map: z.array(z.string()), checks: diagnoses, errors: diagnoses }));

export async function checkMappings(host: Host): Promise<DoctorFinding[]> {
  return [...(await checkBus(host, "usb")), ...(await checkBus(host, "pci"))];
}

async function checkBus({ api, name: what, node, vms }: Host, bus: "usb" | "pci"): Promise<DoctorFinding[]> {
  const wanted = vms.flatMap((vm) => vm[bus] ?? []);
  if (wanted.length === 0) return [];
  const known = await api.get(`/cluster/mapping/${bus}`, mappings, { "check-node": node });
  const fix = `correct it under Datacenter → Resource Mappings, or change \`vm.${bus}\``;
  return unique(wanted).flatMap((id) => {
    const mapping = `${bus.toUpperCase()} mapping "${id}"`;
    const found = known.find((one) => one.id === id);
    if (found === undefined) return [{ what, problem: `there is no ${mapping}`, fix }];
    const has = found.map.filter((entry) => entry.split(",").includes(`node=${node}`)).length;
    const needs = wanted.filter((one) => one === id).length;
    if (has < needs)
      return [{ what, problem: `${mapping} has ${has} of the ${needs} devices that VMs need here`, fix }];
    return [...found.checks, ...found.errors].map(({ message }) => ({
      what,
      problem: `${mapping}: ${message.trim()}`,
      fix,
    }));
  });
}
