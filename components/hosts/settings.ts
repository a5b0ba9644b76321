import { z } from "zod";
import { addressOrName } from "./schema.ts";

// apt-get reads a minus at the end as "remove".
const packageName = z
  .string()
  .regex(/^[a-z0-9][-+._a-z0-9]*[+a-z0-9]$/, "must be a package name, such as smartmontools");

/** The kubelet sets these itself, or with `protect-kernel-defaults` refuses to start if they differ. */
const ofKubelet = /^(vm\.(overcommit_memory|panic_on_oom)|kernel\.(panic|panic_on_oops|keys\.root_max(keys|bytes)))$/;

const sysctlName = z
  .string()
  .regex(/^[a-z]+(\.[-\w]+)+$/, "must be the name of a sysctl, such as vm.max_map_count")
  .refine((name) => !ofKubelet.test(name), "must not be a sysctl that the kubelet sets itself");

const sysctlValue = z.union(
  [z.int(), z.string().regex(/^[-\w.,:/%]+( [-\w.,:/%]+)*$/)],
  "a number, or words with single spaces between them",
);

const httpProxy = z.strictObject({
  url: z
    .string()
    .regex(/^http:\/\/[-.A-Za-z0-9]+:\d{1,5}$/, "must be a URL with a port and no login, such as http://10.0.20.9:3128")
    .describe("The proxy for HTTP and HTTPS, such as http://10.0.20.9:3128."),
  except: z
    .array(z.string().regex(/^[a-z0-9][-.a-z0-9]*(\/\d{1,2})?$/, "must be a DNS name, an address or a network"))
    .default([])
    .describe("Names, addresses and networks to reach directly, besides the fleet's own. Default: none."),
});

/** How a site's machines are prepared: `prepare` in its stack file. */
export const prepareSettings = z.strictObject({
  reportOnly: z.boolean().default(false).describe("Lists what differs, and changes nothing. Default: false."),
  packages: z.array(packageName).default([]).describe("More packages to install. Default: none."),
  modules: z
    .array(z.string().regex(/^\w[-\w]*$/, "must be the name of a kernel module, such as dm_crypt"))
    .default([])
    .describe("More kernel modules to load at every boot. Default: none."),
  sysctls: z
    .record(sysctlName, sysctlValue)
    .default({})
    .describe("Kernel settings, such as { vm.max_map_count: 262144 }. Default: none."),
  timeServers: z
    .array(addressOrName)
    .default([])
    .describe("NTP servers, such as the router of a site without internet. Default: those of the distribution."),
  serveTime: z
    .array(z.string())
    .default([])
    .describe(
      "Nodes that run chrony and serve time to the site, even while they reach no time server themselves. VMs and the other prepared machines follow them. Default: none.",
    ),
  httpProxy: httpProxy
    .optional()
    .describe("The proxy through which existing machines and VMs download packages, k3s and images. Default: none."),
  disableSwap: z.boolean().default(true).describe("Turns off swap, on disks and in zram. Default: true."),
  unattendedUpgrades: z
    .boolean()
    .default(true)
    .describe("Installs security updates daily on machines with apt, without rebooting. Default: true."),
  hardenSsh: z.boolean().default(true).describe("Turns off SSH logins by password, for all users. Default: true."),
  reboot: z
    .boolean()
    .default(true)
    .describe("Reboots a Raspberry Pi whose boot files were changed, unless it has k3s already. Default: true."),
  generation: z
    .int()
    .min(1)
    .default(1)
    .describe("Raise it to prepare all machines again, such as after changes by hand. Default: 1."),
});

export type PrepareSettings = z.output<typeof prepareSettings>;

/** The keys of a data disk by which it is mounted. */
export const mountShape = {
  uuid: z
    .string()
    .regex(
      /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/,
      "must be the UUID of an ext4 or XFS file system, as lsblk -f prints it",
    )
    .optional()
    .describe("The UUID of its file system, by which `prepare` mounts it. Default: you mount it yourself."),
  formatIfBlank: z
    .string()
    .regex(/^\/dev\/disk\/by-id\/\w[-\w.:+=@]*$/, "must be a path in /dev/disk/by-id, as names like /dev/sda change")
    .optional()
    .describe(
      "A new disk, by its path in /dev/disk/by-id. If it is blank and no disk has `uuid`, it gets an ext4 file system with that UUID. Default: nothing is formatted.",
    ),
};
