import { quantityPattern, shapes } from "@isthmus/core";
import { z } from "zod";
import { bytes, hostName, storage } from "./shapes.ts";

const mapping = z
  .string()
  .regex(
    /^[A-Za-z][-_A-Za-z0-9]+$/,
    "must be the name of a resource mapping (Datacenter → Resource Mappings), such as zigbee: Proxmox lets only root name a device by its address",
  );

const gibibytes = "must be whole Gi or Ti, such as 40Gi: Proxmox knows no smaller unit";
const wholeGibibytes = z
  .templateLiteral([z.number(), z.enum(["Gi", "Ti"])], gibibytes)
  .refine((value) => quantityPattern.bytes.test(value) && !value.startsWith("0"), gibibytes);

/** What makes a node a VM on Proxmox; set at the node. */
export const vmSchema = z.strictObject({
  host: hostName
    .optional()
    .describe(
      "The physical host it runs on: one of the site's hosts. Default: one of `proxmox.spreadOver`, by its id.",
    ),
  id: z
    .int()
    .min(100, "must be 100 or more: Proxmox reserves lower ids")
    .max(999_999_999)
    .describe("VM id, unique in the Proxmox cluster. A change replaces the VM."),
  cores: z.int().min(1).max(512).describe("CPU cores."),
  memory: bytes.describe("Memory, such as 8Gi. All of it is reserved; a change waits for a power cycle."),
  disk: wholeGibibytes.describe("Size of the disk with the operating system, such as 40Gi. Can only grow."),
  data: z
    .strictObject({
      size: wholeGibibytes.describe("Size of the data disk, such as 100Gi. Can only grow."),
      mountPath: z
        .string()
        .regex(/^(\/[-._A-Za-z0-9]+)+$/, "must be an absolute path, such as /var/lib/longhorn")
        .default("/var/lib/longhorn")
        .describe("Where it is mounted. Default: /var/lib/longhorn."),
      tags: shapes.diskTags.optional().describe("What Longhorn may choose it by, such as [nvme]. Default: none."),
    })
    .optional()
    .describe("A second disk for data. A machine that has one is protected from deletion."),
  datastore: storage.optional().describe("Storage of its disks. Default: that of its host."),
  // The limits are the provider's: proxmoxtf/resource/vm/vm.go.
  usb: z
    .array(mapping)
    .max(4)
    .optional()
    .describe("USB devices of its host, by the names of their resource mappings. Default: none."),
  pci: z
    .array(mapping)
    .max(16)
    .optional()
    .describe("PCI devices of its host, such as a GPU, by the names of their resource mappings. Default: none."),
  failoverTo: z
    .array(hostName)
    .min(1)
    .optional()
    .describe(
      "Hosts on which Proxmox restarts this agent while its own is down. Needs `proxmox.highAvailability` and shared storage. Default: none.",
    ),
  tags: z
    .array(z.string().regex(/^[a-z0-9_][-a-z0-9_+.]*$/, "must be a tag in lower case, such as media"))
    .optional()
    .describe("Further tags in Proxmox. Default: none."),
  startOrder: z
    .int()
    .min(1)
    .optional()
    .describe("Order in which its host starts it after a power cut. Default: servers 10, agents 20."),
  mac: shapes.mac.optional().describe("MAC address, such as BC:24:11:00:20:10. Default: Proxmox chooses one."),
  rebuild: z
    .string()
    .regex(/^[-._A-Za-z0-9]{1,64}$/, "must be a word, such as a date: 2026-11-21")
    .optional()
    .describe("Any word. Changing it replaces the VM, and its disks are lost. Change one at a time."),
});
