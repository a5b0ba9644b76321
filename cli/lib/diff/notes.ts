import { touches, type Difference } from "./differences.ts";

/** What a person has to know of a change that the change does not show: docs/guide/proxmox.md, "Changing VMs". */
export function noteOf(type: string, changed: readonly Difference[]): string | undefined {
  const isAbout = (...patterns: readonly string[]): boolean => changed.some(({ path }) => touches(path, patterns));
  if (type === "proxmoxve:index/vmLegacy:VmLegacy" && isAbout("cpu", "memory"))
    return "cores and memory take effect with the next power-cycle";
  if (type === "proxmoxve:index/fileLegacy:FileLegacy" || type === "proxmoxve:download/file:File")
    return "no VM changes until it is rebuilt";
  return undefined;
}
