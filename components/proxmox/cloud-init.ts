import { generated, isReference, toYaml, type Reference, type Values } from "@isthmus/core";
import type { FirstFile } from "./plan-types.ts";

/** What cloud-init needs to know about a machine. Nothing about k3s, so that a change of the cluster does not replace machines. */
export interface CloudInitFacts {
  readonly name: string;
  readonly domain: string;
  readonly user: string;
  readonly authorizedKeys: readonly string[];
  readonly guestAgent: boolean;
  /** Where the data disk is mounted; absent where there is none. */
  readonly dataMountPath?: string | undefined;
  /** Whether it has a network card without an address. */
  readonly hasSilentCard: boolean;
  /** Written before packages are installed, such as the proxy for apt. Default: none. */
  readonly files?: readonly FirstFile[] | undefined;
}

/** What k3s, Longhorn (open-iscsi) and NFS volumes need of the operating system. */
const packages = ["ca-certificates", "curl", "nfs-common", "open-iscsi"];

/** The second SCSI disk under a name that does not depend on the order in which Linux finds disks. */
const dataDisk = "/dev/disk/by-id/scsi-0QEMU_QEMU_HARDDISK_drive-scsi1";

/** The name under which a machine's SSH host key is referred to. */
export const hostKeyName = (machine: string): string => `ssh-host-key/${machine}`;

/** User data of a machine: plain data except for its SSH host key, which is generated with the machine. */
export function userData(facts: CloudInitFacts): Values {
  const { bootcmd = [], ...data } = facts.dataMountPath === undefined ? {} : dataDiskSteps(facts.dataMountPath);
  const atEachBoot = [...bootcmd, ...(facts.hasSilentCard ? [silentCardsUp] : [])];
  return {
    hostname: facts.name,
    fqdn: `${facts.name}.${facts.domain}`,
    manage_etc_hosts: true,
    users: [
      {
        name: facts.user,
        shell: "/bin/bash",
        lock_passwd: true,
        sudo: "ALL=(ALL) NOPASSWD:ALL",
        ssh_authorized_keys: [...facts.authorizedKeys],
      },
    ],
    disable_root: true,
    ssh_pwauth: false,
    ssh_deletekeys: true,
    ssh_keys: {
      ed25519_private: generated(hostKeyName(facts.name), "privateKey"),
      ed25519_public: generated(hostKeyName(facts.name), "publicKey"),
    },
    ...(facts.files?.length ? { write_files: facts.files.map(({ path, content }) => ({ path, content })) } : {}),
    package_update: true,
    package_upgrade: false,
    packages: [...packages, ...(facts.guestAgent ? ["qemu-guest-agent"] : [])],
    ...(atEachBoot.length === 0 ? {} : { bootcmd: atEachBoot }),
    ...data,
    runcmd: [
      ["systemctl", "enable", "--now", "iscsid.service"],
      ...(facts.guestAgent ? [["systemctl", "enable", "--now", "qemu-guest-agent.service"]] : []),
    ],
  };
}

type Command = readonly string[];

/**
 * Proxmox tells cloud-init of cards with an address only (`nocloud_network` in PVE/QemuServer/Cloudinit.pm), and leaves the others
 * down. By then the network is configured: a real card that is still down is one of them. It gets no IPv6 address either.
 */
const silentCardsUp: Command = [
  "sh",
  "-c",
  'for card in /sys/class/net/*; do [ ! -e "$card/device" ] || [ "$(cat "$card/operstate")" != down ] || ip link set dev "${card##*/}" addrgenmode none up; done',
];

/**
 * A file system where there is none: `blkid` ends with 2 on an empty disk only, so that data is never formatted away.
 * Without the disk the machine starts all the same (`nofail`), and can be reached. The folder below it takes nothing: what
 * would be written there fills the disk of the system, and is out of sight when the disk comes.
 */
function dataDiskSteps(mountPath: string): { readonly bootcmd: readonly Command[]; readonly mounts: unknown } {
  const seal = `mountpoint -q ${mountPath} || { mkdir -p ${mountPath}; chattr +i ${mountPath}; }`;
  const format = `blkid --probe ${dataDisk}; [ $? -ne 2 ] || mkfs.ext4 -q -L data ${dataDisk}`;
  return {
    bootcmd: [
      ["sh", "-c", format],
      ["sh", "-c", seal],
    ],
    mounts: [[dataDisk, mountPath, "ext4", "defaults,nofail,x-systemd.device-timeout=30s", "0", "2"]],
  };
}

/**
 * The machine's identity for cloud-init. Without it Proxmox derives one from the user data, and every edit of that would
 * be applied to a running machine at its next start, as if it were a new one.
 */
export function metaData(name: string): Values {
  return { "instance-id": name, "local-hostname": name };
}

/** Cloud-init's text, with each reference replaced by what `resolve` says. */
export function renderUserData(data: Values, resolve: (reference: Reference) => string): string {
  return `#cloud-config\n${toYaml(fill(data, resolve))}`;
}

/** The text as it may be shown: the private key is left out. */
export function maskedUserData(data: Values): string {
  return renderUserData(
    data,
    (reference) =>
      `(${JSON.stringify(reference)
        .replace(/[{}"$]/g, "")
        .replace(",", ", ")})`,
  );
}

export const renderMetaData = (data: Values): string => toYaml(data);

function fill(value: unknown, resolve: (reference: Reference) => string): unknown {
  if (isReference(value)) return resolve(value);
  if (Array.isArray(value)) return value.map((item) => fill(item, resolve));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, fill(item, resolve)]));
}
