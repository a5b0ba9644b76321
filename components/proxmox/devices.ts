import { below, type Finding } from "@isthmus/core";
import type { SiteVms } from "./plan-types.ts";
import { defineRule } from "./rules.ts";

const vmDeviceRule = defineRule({
  id: "vm-device",
  severity: "high",
  summary: "A VM can use the devices that it is given: its image has drivers, and no other VM has the same USB device.",
  fix: "Name a mapping in `vm.usb` once on each host, and use an image with drivers for hardware.",
  docs: "docs/guide/proxmox.md#usb-and-pci-devices",
});

/** A PCI mapping may stand for several devices of a host: only Proxmox knows, and `doctor` asks it. */
export function checkDevices({ nodes, proxmox }: Pick<SiteVms, "nodes" | "proxmox">): Finding[] {
  const devices = nodes.flatMap(({ name, host, vm, from }) =>
    (["usb", "pci"] as const).flatMap((bus) =>
      (vm[bus] ?? []).map((mapping, index) => ({ name, host, bus, mapping, at: below(from, "vm", bus, index) })),
    ),
  );
  const usb = devices.filter(({ bus }) => bus === "usb");
  const twice = usb.flatMap(({ host, mapping, at }, index) => {
    const first = usb.slice(0, index).find((other) => other.host === host && other.mapping === mapping);
    if (first === undefined) return [];
    const problem = `"${mapping}" of ${host} is already given to ${first.name}`;
    return [{ rule: vmDeviceRule.id, at, problem, fix: "take it out of `usb` in one of the two places" }];
  });
  // https://cloud.debian.org/images/cloud/ lists the variants.
  const withoutDriver = (proxmox.image.url.includes("-genericcloud-") ? devices.slice(0, 1) : []).map(
    ({ mapping, at }) => ({
      rule: vmDeviceRule.id,
      at,
      problem: `"${mapping}" would have no driver: Debian's genericcloud image leaves out those for physical hardware`,
      fix: "name Debian's generic image in `proxmox.image`, and rebuild the VM if it exists",
    }),
  );
  return [...twice, ...withoutDriver];
}
