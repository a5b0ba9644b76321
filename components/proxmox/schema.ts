import { isHostKey, shapes, urlShape, withMovedKeys } from "@isthmus/core";
import { z } from "zod";
import { backupSchema } from "./backup.ts";
import { bridge, bytes, hostName, name, storage } from "./shapes.ts";

const secretName = z
  .string()
  .regex(
    /^[a-zA-Z][a-zA-Z0-9]{0,62}$/,
    "must be the name of a secret in camelCase such as proxmoxToken, never the secret",
  );

const tokenSchema = z.strictObject({
  id: z
    .string()
    .regex(/^[^\s@!:/=]+@[-.\w]+![-.\w]+$/, "must be the full token id, user@realm!token, such as isthmus@pve!isthmus")
    .refine((id) => !id.startsWith("root@"), {
      error:
        "must not be a token of root: create a user with only the privileges that are needed, see docs/guide/proxmox.md",
    })
    .describe("The token's full id as Proxmox prints it: user@realm!token. A token of root is refused."),
  secret: secretName.describe("Name of the stack's secret that holds the token's value (a UUID)."),
});

const apiSchema = z.strictObject({
  endpoint: urlShape({
    protocol: /^https$/,
    error: "must be the URL of a Proxmox API, such as https://pve.site-a.home.arpa:8006",
  })
    .refine((url) => !url.includes("/api2"), { error: "must end before /api2: the provider adds that itself" })
    .describe("URL of the Proxmox API, such as https://pve.site-a.home.arpa:8006. Its certificate is verified."),
  token: tokenSchema.describe("The API token that Isthmus uses."),
  acceptAnyCertificate: z
    .strictObject({
      because: z
        .string()
        .min(10, "must say in a sentence why nobody can intercept the connection from this computer to Proxmox")
        .describe("Why nobody can intercept the connection from this computer to Proxmox."),
    })
    .optional()
    .describe("Do not verify the API's certificate. Better: trust Proxmox' own CA, see docs/guide/proxmox.md."),
});

/** A Proxmox host, under `hosts` of the site, by the name of the physical host. */
export const hypervisorSchema = z.strictObject({
  address: shapes.address.describe("Its management address, at which SSH reaches it."),
  cores: z.int().min(1).max(512).describe("Its CPUs as Proxmox counts them, threads included."),
  memory: bytes.describe("Memory, such as 64Gi. Its VMs together may not have more."),
  // https://www.proxmox.com/en/products/proxmox-virtual-environment/requirements: "Intel 64 or AMD64".
  architecture: z
    .enum(["amd64"])
    .default("amd64")
    .describe("CPU architecture: Proxmox VE runs on amd64 only. Default: amd64."),
  node: name("the node's name in Proxmox")
    .optional()
    .describe("Its node name in Proxmox, as `pvesh get /nodes` prints it. Default: the host's name here."),
  hostKey: z
    .string()
    .refine((key) => isHostKey(key) && !key.startsWith("ssh-rsa "), {
      error: "must be the host's SSH public key, the first two words of its /etc/ssh/ssh_host_ed25519_key.pub",
    })
    .optional()
    .describe(
      "The host's own SSH public key, `ssh-ed25519 AAAA…`: `up` refuses to begin unless ~/.ssh/known_hosts has it, and then a host that shows another one is refused. Default: none: the first key that is seen is trusted.",
    ),
  api: apiSchema.optional().describe("An API of its own, for a host outside the cluster. Default: that of the site."),
  datastores: z
    .strictObject({
      disks: storage.optional().describe("Storage of VM disks. Default: that of proxmox."),
      snippets: storage.optional().describe("Storage with content Snippets. Default: that of proxmox."),
      images: storage.optional().describe("Storage with content Import. Default: that of proxmox."),
    })
    .optional()
    .describe("Storages of this host that differ from `proxmox.datastores`."),
  bridges: z
    .record(bridge, bridge)
    .optional()
    .describe(
      "Bridges that have another name on this host, such as { vmbr0: vmbr1 }: the site's name, then the host's. Default: none.",
    ),
});

const imageSchema = z.strictObject({
  url: urlShape({ protocol: /^https?$/, error: "must be a URL that the Proxmox hosts can download" })
    .refine((url) => !/\.(xz|gz|zst|bz2|zip)$/i.test(url), {
      error: "must name an uncompressed image, such as ….qcow2 or ….img",
    })
    .refine((url) => !/arm64|aarch64|armhf|riscv64|ppc64|s390x|i386/i.test(url), {
      error:
        "must name an image for amd64, the architecture of Proxmox hosts: publishers offer it with amd64 in its name",
    })
    .regex(/(?<!\d)20\d{6}(?!\d)/, "must name a dated build, such as …/20260803-2189/…: what is latest changes")
    .describe("A dated, uncompressed cloud image, such as Debian 13 genericcloud or Ubuntu 24.04 server."),
  checksum: z
    .string()
    .regex(/^(sha256:[0-9a-f]{64}|sha512:[0-9a-f]{128})$/, "must be sha256: or sha512: and the digest in hexadecimal")
    .describe("Digest published with the image: `sha256:…` or `sha512:…`."),
  format: z
    .enum(["qcow2", "raw"])
    .default("qcow2")
    .describe("Format of the file; Ubuntu's .img files are qcow2. Default: qcow2."),
});

const publicKey = z
  .string()
  .regex(
    /^(ssh-ed25519|sk-ssh-ed25519@openssh\.com|ecdsa-sha2-nistp(256|384|521)|ssh-rsa) [A-Za-z0-9+/]+={0,2}( .*)?$/,
    "must be one line of a .pub file, such as ssh-ed25519 AAAA… me@laptop",
  );

const adminSchema = z.strictObject({
  user: z
    .string()
    .regex(/^[a-z_][-a-z0-9_]{0,31}$/, "must be a Linux user name")
    .refine((user) => user !== "root", { error: "must not be root: root cannot log in to these machines" })
    .default("isthmus")
    .describe("The user that is created on each VM, with sudo without a password. Default: isthmus."),
  authorizedKeys: z
    .array(publicKey)
    .min(1, "must have at least one key: without one, nobody can log in")
    .describe("SSH public keys that may log in as that user. There is no password."),
});

const vlan = z.int().min(1).max(4094);

/** Where VMs find a network; stands at each network of the site. */
export const segmentShape = {
  bridge: bridge.optional().describe("Bridge of the Proxmox hosts by which VMs are in it. Default: that of proxmox."),
  vlan: vlan
    .optional()
    .describe("Its VLAN tag on that bridge. Default: that of proxmox, or untagged where a bridge is named here."),
} as const;

/** How a site's Proxmox hosts are reached, and what its VMs have in common. */
const proxmoxShape = z.strictObject({
  api: apiSchema.describe("The API of the Proxmox cluster, or of its only host."),
  ssh: z
    .strictObject({
      user: name("a Linux user").describe(
        "User on the Proxmox hosts. Needs sudo for two commands, see docs/guide/proxmox.md.",
      ),
      privateKey: secretName.describe("Name of the stack's secret that holds that user's SSH private key."),
    })
    .describe("How cloud-init files are copied to Proxmox hosts: by SSH, as its API does not accept them."),
  datastores: z
    .strictObject({
      disks: storage.default("local-lvm").describe("Storage of VM disks. Default: local-lvm."),
      snippets: storage.default("local").describe("Storage with content Snippets. Default: local."),
      images: storage.default("local").describe("Storage with content Import. Default: local."),
    })
    .prefault({})
    .describe("Proxmox storages, for hosts that name none of their own."),
  pool: name("a resource pool")
    .optional()
    .describe(
      "Resource pool that the VMs are created in, so that the token has rights on these VMs only. It must exist. Existing VMs have to be moved into it as root. Default: none.",
    ),
  bridge: bridge
    .default("vmbr0")
    .describe("Bridge that the VMs are connected to if their network names none. Default: vmbr0."),
  vlan: vlan.optional().describe("VLAN tag of networks that name neither a bridge nor a tag. Default: untagged."),
  image: imageSchema.describe("The cloud image that VMs are created from. A change does not touch existing VMs."),
  admin: adminSchema.describe("Who logs in to the VMs."),
  cpuType: name("a QEMU CPU type")
    .default("x86-64-v2-AES")
    .describe("QEMU CPU type. Default: x86-64-v2-AES, which every host of the last ten years supports."),
  guestAgent: z
    .boolean()
    .default(false)
    .describe("Installs and uses the QEMU guest agent. Nothing ever waits for it. Default: false."),
  spreadOver: z
    .array(hostName)
    .min(1)
    .optional()
    .describe(
      "Hosts for VMs without `vm.host`: consecutive ids go to consecutive hosts. Adding or removing a node moves no VM; editing this list does. Default: none.",
    ),
  defaultTags: z
    .boolean()
    .default(true)
    .describe(
      "Tags each VM with isthmus, its role and its site. For tags, the token needs VM.Config.Options on all VMs. Default: true.",
    ),
  defaultStartOrder: z
    .boolean()
    .default(true)
    .describe(
      "Hosts start servers before agents. For a start order, the token needs Sys.Modify on the datacenter. Default: true.",
    ),
  backup: backupSchema.optional().describe("A backup job for all VMs of `proxmox.pool`. Default: none."),
  highAvailability: z
    .boolean()
    .default(false)
    .describe(
      "Proxmox HA restarts servers on their own hosts, and agents with `vm.failoverTo` on others. Needs Proxmox VE 9. Default: false.",
    ),
  firewall: z
    .boolean()
    .default(false)
    .describe("Proxmox also enforces the site's `firewall`, outside the VMs. Default: false."),
  snapshotBeforeUpdate: z
    .boolean()
    .default(false)
    .describe(
      "An upgrade of k3s by `pulumi up`, and `update-os`, take a snapshot of each VM first, and delete it when the node is healthy again. Default: false.",
    ),
  parallelClones: z
    .int()
    .min(1)
    .max(8)
    .default(2)
    .describe(
      "How many VMs are created at the same time on one host. With more, Proxmox runs into timeouts of the storage lock. Default: 2.",
    ),
});

export const proxmoxSchema = withMovedKeys(proxmoxShape, {
  hypervisors: {
    to: "hosts",
    fix: "move `node` (where it is not the host's name), `hostKey` and `api` to `hosts.NAME`, and remove `hypervisors`",
  },
});

/** What Proxmox is told of a host. */
interface HypervisorSettings extends Pick<
  z.infer<typeof hypervisorSchema>,
  "address" | "hostKey" | "api" | "datastores" | "bridges"
> {
  readonly node: string;
}

export interface ProxmoxSettings extends z.infer<typeof proxmoxSchema> {
  /** By the name of the physical host. */
  readonly hypervisors: Readonly<Record<string, HypervisorSettings>>;
}

/** The host's name is also the name of its Proxmox node, unless another one is stated. */
export function hypervisorsOf(
  hosts: Readonly<Record<string, z.infer<typeof hypervisorSchema>>>,
): ProxmoxSettings["hypervisors"] {
  return Object.fromEntries(
    Object.entries(hosts).map(([name, { node = name, address, hostKey, api, datastores, bridges }]) => [
      name,
      {
        node,
        address,
        ...(hostKey === undefined ? {} : { hostKey }),
        ...(api === undefined ? {} : { api }),
        ...(datastores && { datastores }),
        ...(bridges && { bridges }),
      },
    ]),
  );
}
export type ApiSettings = z.infer<typeof apiSchema>;
