import { loadScript } from "@isthmus/remote/script";

const file = (name: string): URL => new URL(`./scripts/${name}.sh`, import.meta.url);
const part = (name: string): URL => file(`parts/${name}`);
const steps = ["machine", "proxy", "time", "packages", "kernel", "swap", "disks", "sshd", "boot"].map(part);

/** The scripts of this package, each with the parts that it builds on. */
export const hostScripts = {
  identify: loadScript(part("identity"), file("identify")),
  measure: loadScript(part("sizes"), file("measure")),
  prepare: loadScript(part("changes"), part("identity"), part("sizes"), ...steps, file("prepare")),
  prepareVm: loadScript(part("changes"), ...["identity", "proxy", "time", "packages"].map(part), file("prepare-vm")),
  witness: loadScript(part("changes"), part("packages"), part("sshd"), file("witness")),
} as const;
