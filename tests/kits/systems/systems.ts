/** Test hosts that look like fresh installations of a distribution, and the disks that are plugged into them. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { run } from "../lab/command.ts";
import type { Host } from "../lab/hosts.ts";

export const kit = "/usr/lib/test-system";

/** Installs a system on a host that has none yet, and boots it. */
export async function install(host: Host, system: "raspberry-pi-os" | "ubuntu" | "arch"): Promise<Host> {
  for (const name of readdirSync(import.meta.dirname).filter((file) => file.endsWith(".sh")))
    await host.put(`${kit}/${name}`, readFileSync(join(import.meta.dirname, name), "utf8"), 0o755);
  await host.ok(`${kit}/install.sh ${system}`, { timeoutMs: 120_000 });
  await host.powerCycle();
  return host;
}

/** Loop devices of 32 MiB. */
export class Disks {
  readonly #devices: string[] = [];

  /** Plugs a blank disk into a host. Returns its path there. */
  async plug(host: Host): Promise<string> {
    const folder = mkdtempSync(join(tmpdir(), "isthmus-disk-"));
    await run("truncate", ["-s", "32M", join(folder, "image")]);
    const device = (await run("losetup", ["--find", "--show", join(folder, "image")])).trim();
    rmSync(folder, { recursive: true });
    const path = `/dev/disk/by-id/usb-test_${String(this.#devices.push(device))}`;
    const numbers = (await run("stat", ["-c", "0x%t 0x%T", device])).trim();
    await host.ok(
      `echo 'mkdir -p /dev/disk/by-id; mknod ${device} b ${numbers}; ln -s ${device} ${path}' | tee -a /etc/test-disks | sh -e`,
    );
    return path;
  }

  async remove(): Promise<void> {
    for (const device of this.#devices.splice(0)) await run("losetup", ["--detach", device]);
  }
}

/** What a command prints, also just after a reboot. */
export async function printed(host: Host, command: string): Promise<string> {
  await host.run("true").catch(() => host.reachable());
  return (await host.ok(command)).trim();
}

/** Differs as soon as a file of the system was written, even with the same content. */
export const fileTimes = (host: Host): Promise<string> =>
  printed(
    host,
    "find /etc /boot /root /var/lib/isthmus /var/lib/dpkg /var/lib/pacman ! -type d -cnewer /etc/machine-id -printf '%p %C@\\n' 2>/dev/null | sort",
  );
