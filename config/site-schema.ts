import { policyException, shapes } from "@isthmus/core";
import { firewallSettings } from "@isthmus/firewall";
import {
  boardNames,
  hostSchema,
  jumpHostSchema,
  linuxUser,
  missingSizes,
  mountShape,
  prepareSettings,
} from "@isthmus/hosts";
import { k3sSettings } from "@isthmus/k3s";
import { hypervisorSchema, proxmoxSchema, segmentShape, vmSchema } from "@isthmus/proxmox";
import { z } from "zod";
import { instanceSchema } from "./instance-schema.ts";
import {
  address,
  addressRange,
  bytes,
  cidr,
  cores,
  hostName,
  labels,
  name,
  nodeName,
  secretName,
  taint,
} from "./shapes.ts";

const network = z.strictObject({
  cidr: cidr.describe("The network's addresses, such as 10.0.20.0/24."),
  gateway: address
    .optional()
    .describe("The router's address. Needed if VMs are in the network, for their cloud-init. Default: not stated."),
  dns: z
    .array(address)
    .min(1)
    .optional()
    .describe("Name servers for its machines. Needed if VMs are in the network. Default: not stated."),
  ...segmentShape,
});

const furtherNetwork = z.strictObject({
  network: name.describe("One of the site's networks."),
  address: address.optional().describe("Its address there. Default: none; the interface of a VM is up without one."),
});

const sizeOnTheMachine = {
  architecture: "`uname -m`: aarch64 is arm64, x86_64 is amd64",
  cores: "`nproc`",
  memory: "`free -h`",
} as const;

const dataDisk = z.strictObject({
  size: bytes.describe("Its size, such as 500Gi."),
  mountPath: z
    .string()
    .regex(/^(\/[-._A-Za-z0-9]+)+$/, "must be an absolute path, such as /var/lib/longhorn")
    .default("/var/lib/longhorn")
    .describe("Where it is mounted. Default: /var/lib/longhorn."),
  tags: shapes.diskTags.optional().describe("What Longhorn may choose it by, such as [nvme]. Default: none."),
  ...mountShape,
});

const mountedApart = (disks: readonly { readonly mountPath: string }[]): boolean =>
  new Set(disks.map(({ mountPath }) => mountPath)).size === disks.length;

const machineShape = hostSchema.extend({
  mac: shapes.mac
    .optional()
    .describe(
      "MAC address of its network card, such as D8:3A:DD:00:20:11: the router reserves the machine's address for it (docs/guide/router.md). Default: not stated.",
    ),
  prepare: z.boolean().default(true).describe("false leaves it out of the site's `prepare`. Default: true."),
  board: z
    .enum(boardNames)
    .optional()
    .describe("The board, such as raspberry-pi-5-8gb. It determines architecture, cores and memory. Default: none."),
  architecture: z
    .enum(["amd64", "arm64"])
    .optional()
    .describe("CPU architecture; a Raspberry Pi 4 or 5 is arm64. Default: the board's."),
  cores: cores.optional().describe("CPU cores. Default: the board's."),
  memory: bytes.optional().describe("Memory, such as 8Gi. Default: the board's."),
  disk: bytes
    .optional()
    .describe("Size of the disk with the operating system. Default: not stated; volumes on it are not checked."),
  data: z
    .union([dataDisk, z.array(dataDisk).min(1).refine(mountedApart, "disks that have a mountPath each")])
    .optional()
    .describe(
      "A data disk, or a list of several. k3s waits for it at each start, and nothing is written to its place while it is away. Default: none is known of.",
    ),
});

const machine = machineShape
  // For editors: JSON Schema knows no refinement.
  .meta({ anyOf: [{ required: ["board"] }, { required: ["architecture", "cores", "memory"] }] })
  .superRefine((value, context) => {
    const missing = missingSizes(value);
    const [first] = missing;
    if (first === undefined) return;
    const each = missing.map((key) => `\`${key}\` (${sizeOnTheMachine[key]})`).join(", ");
    const message = `add \`board\`, such as \`raspberry-pi-5-8gb\`, or what the machine says of itself: ${each}; \`npx isthmus measure SITE\` asks it, and writes that down`;
    context.addIssue({ code: "custom", path: [first], message });
  });

const node = z
  .strictObject({
    role: z.enum(["server", "agent"]).describe("server: control plane and etcd voter; agent: runs pods only."),
    address: address.describe("Its fixed address in one of the site's networks."),
    alsoIn: z
      .array(furtherNetwork)
      .default([])
      .describe(
        "Further networks that it has an interface in, in this order; new ones go to the end. The default route stays with `address`. Default: none.",
      ),
    overlay: z
      .union([address, z.literal("none")], "an IPv4 address such as 10.147.17.11, or none")
      .optional()
      .describe(
        "Its address on the overlay, by which other sites reach it. none: it stays off the overlay where machines join by themselves.",
      ),
    subnetRoutes: z
      .array(name)
      .default([])
      .describe(
        "Networks of the site that others on the overlay reach through this node; an administrator of the tailnet approves them. Only with Tailscale. Default: none.",
      ),
    labels: labels
      .default({})
      .describe("Labels in addition to those that Isthmus sets (host name, zone, region, architecture)."),
    taints: z.array(taint).default([]).describe("Taints in addition to the control plane's own."),
    vm: vmSchema
      .optional()
      .describe("A VM on one of the site's Proxmox hosts, created by Isthmus. Excludes `machine`."),
    machine: machine.optional().describe("An existing machine, such as a Raspberry Pi. Excludes `vm`."),
  })
  .refine(
    (value) => (value.vm === undefined) !== (value.machine === undefined),
    "must have either `vm` or `machine`, one of the two",
  );

const within = (loss: string) => shapes.duration.optional().describe(`How soon after ${loss}. Default: not promised.`);

/** The losses that a service survives: without a time, whenever it is back by itself. */
const promise = z.union([
  z.array(z.enum(["pod", "node", "host", "site", "link", "internet", "dns", "power"])).min(1),
  z
    .strictObject({
      pod: within("one of its pods stopped, such as 5m"),
      node: within("the loss of any node, such as 20m"),
      host: within("the loss of any physical host, with all VMs on it"),
      site: within("the loss of any site, at another one"),
      link: within("a cut between any two sites"),
      internet: within("the loss of a site's uplink"),
      dns: within("the loss of a site's name servers"),
      power: within("the power is back everywhere and machines run"),
    })
    .refine((times) => Object.keys(times).length > 0, "at least one loss with a time, such as { node: 20m }"),
]);

/** What is at one site: `isthmus:site` in Pulumi.<site>.yaml. */
export const siteSchema = z.strictObject({
  networks: z.record(name, network).describe("The site's own networks."),
  hosts: z
    .record(name, hypervisorSchema)
    .default({})
    .describe("Proxmox hosts that run VMs, by the name of the physical host."),
  proxmox: proxmoxSchema.optional().describe("How Proxmox is reached. Leave it out if the site has no VMs."),
  ssh: z
    .strictObject({
      user: linuxUser
        .default("root")
        .describe(
          "User for machines that do not state one: root, or a user with sudo without a password. Default: root.",
        ),
      privateKey: secretName
        .default("sshKey")
        .describe("The secret that holds the SSH private key for the machines. Default: sshKey."),
      passphrase: secretName
        .optional()
        .describe("The secret that holds the passphrase of that key. Default: it has none."),
      agent: z
        .boolean()
        .optional()
        .describe(
          "Logs in with the SSH agent (SSH_AUTH_SOCK) instead, so that the stack holds no key. Default: false.",
        ),
      jumpHost: jumpHostSchema
        .optional()
        .describe("A host through which SSH reaches all nodes, with the same key. Default: none."),
    })
    .refine(
      ({ agent, passphrase }) => agent !== true || passphrase === undefined,
      "must have either `agent` or `passphrase`, not both",
    )
    .prefault({})
    .describe("How the machines are reached."),
  prepare: prepareSettings
    .optional()
    .describe(
      "Prepares the existing machines for k3s (docs/guide/prepare.md); VMs get its time servers and its proxy. {} switches it on. Default: they are only checked.",
    ),
  secretsFile: z
    .string()
    .regex(
      /^(?![-/])(?!(.*\/)?\.\.(\/|$))\S+\.(ya?ml|json)$/,
      "a YAML or JSON file, from the folder of the stack files, such as secrets/site-a.yaml",
    )
    .optional()
    .describe(
      "A file that SOPS encrypted, such as secrets/site-a.yaml: each of its keys is a secret, beside those under `isthmus:secrets`. Default: there is none.",
    ),
  nodes: z
    .record(nodeName, node)
    .describe(
      "The machines of the cluster, by name. The name is also the host name and the DNS name. With `kubernetes.adopt`, a node keeps its name even if that has dots, such as pi-1.home.lan.",
    ),
  kubernetes: k3sSettings.describe("The site's k3s cluster."),
  firewall: firewallSettings
    .optional()
    .describe(
      "The nodes' own firewall: who reaches which port follows from the rest of the stack files, everything else is dropped. {} switches it on. Default: there is none, and nodes answer everybody.",
    ),
  workloadsOnServers: z
    .boolean()
    .optional()
    .describe(
      "Lets ordinary pods run on servers. Default: true where all nodes are servers; otherwise false: servers carry the control plane's taint.",
    ),
  forwards: z
    .record(hostName, z.array(address).min(1))
    .optional()
    .describe(
      "Zones that name servers of your own answer for, such as { lan.home.arpa: [10.0.20.1] }: pods ask these for them. Default: none, pods ask whom their nodes ask.",
    ),
  pools: z.record(name, addressRange).default({}).describe("Ranges of addresses for load balancers, by name."),
  services: z
    .record(name, z.looseObject(instanceSchema.shape).describe("A service's arguments; {} where it needs none."))
    .default({})
    .describe(
      "What runs on the cluster: the instances' names with their arguments. `service` says what an instance is if its name does not.",
    ),
  promises: z
    .record(name, promise)
    .default({})
    .describe(
      "For a service, or for kubernetes: the losses that it must survive without manual action, as a list, or each with the time that this may take. Preview checks this.",
    ),
  exceptions: z
    .array(policyException)
    .default([])
    .describe("Violations of policies that are accepted for a while, each with its reason. Default: none."),
});

export type SiteSettings = z.output<typeof siteSchema>;
