import { shapes, urlShape } from "@isthmus/core";
import { z } from "zod";
import { certificates } from "./certificates.ts";
import { defaultVersion, images } from "./pins.ts";
import { snapshots, tokens } from "./snapshot-settings.ts";

const sha256 = z
  .string()
  .regex(/^[0-9a-f]{64}$/, "a SHA-256: 64 hexadecimal digits in lower case")
  .describe("SHA-256 of the file, 64 hexadecimal digits.");

const cidr = shapes.cidr("10.42.0.0/16");
const address = shapes.address;

// Endings that k3s imports: https://docs.k3s.io/installation/airgap
const archiveName = z
  .string()
  .regex(
    /^[\w.-]+\.(tar|tar\.(gz|zst|lz4|bz2)|tgz|tbz|tzst)$/,
    "the name of an image archive, such as kube-vip.tar.zst",
  );

const archiveChecksums = z
  .strictObject({
    binary: sha256
      .optional()
      .describe(
        "SHA-256 of the k3s binary for this architecture. Default: the one that Isthmus knows for that version.",
      ),
    images: sha256.optional().describe("SHA-256 of the image archive. Needed where `source.images` is true."),
    archives: z
      .record(archiveName, sha256)
      .default({})
      .describe(
        "Image archives in addition to k3s' own, by file name, such as one with kube-vip's image. Default: none.",
      ),
  })
  .describe("Checksums of the files for one CPU architecture, from the release's sha256sum-<architecture>.txt.");

const source = z
  .strictObject({
    url: urlShape({ protocol: /^https?$/ })
      .optional()
      .describe(
        "Mirror: <url>/<version>/ holds k3s, k3s-arm64, install.sh and image archives. Excludes `folder`. Default: k3s' releases on GitHub.",
      ),
    folder: z
      .string()
      .startsWith("/")
      .optional()
      .describe("Folder on every host that holds <version>/k3s, <version>/install.sh … Excludes `url`."),
    ca: certificates.optional().describe("Certificate of the mirror's CA, in PEM form. Default: those of the host."),
    images: z
      .boolean()
      .default(false)
      .describe("Also install the archive of k3s' own images (air gap). Default: false."),
  })
  .refine(
    (value) => value.url === undefined || value.folder === undefined,
    "must have either `url` or `folder`, one of the two",
  )
  .refine(
    (value) => value.ca === undefined || value.url !== undefined,
    "must have a `url` where it has a `ca`: that is for the mirror",
  );

const api = z
  .discriminatedUnion("kind", [
    z.strictObject({
      kind: z
        .literal("kube-vip")
        .describe("A virtual address on the site's own network, announced by ARP; it does not cross to another site."),
      address: address.describe("A free address on the site's network, outside every DHCP range."),
      interface: shapes.networkInterface
        .optional()
        .describe("Network interface that carries it. Default: on each server the one that has the node's address."),
      image: z
        .string()
        .regex(
          /^[^\s:@]+(:\d+)?\/[^\s@]+(:[^\s@]+)?@sha256:[0-9a-f]{64}$|^[^\s@]+:(?!latest$)[^\s@/]+$/,
          "an image with a tag that is not latest, or with a digest",
        )
        .default(images.kubeVip)
        .describe(
          "kube-vip's image, with a tag or a digest: v1.0.1 or newer, or name `interface`, as older ones read none from a file.",
        ),
    }),
    z.strictObject({
      kind: z
        .literal("external")
        .describe("A load balancer or DNS name of your own that leads to port 6443 of all servers."),
      address: z.union([address, z.hostname()], "an IPv4 address or a DNS name").describe("Its address or name."),
    }),
  ])
  .describe(
    "Where the Kubernetes API is reached, whichever servers are up. Every server's certificate is valid for it from the start.",
  );

const hardening = z
  .strictObject({
    cis: z
      .boolean()
      .default(true)
      .describe(
        "The CIS profile: kernel settings, audit log, admission rules, event rate limit. Default: true. A change restarts the servers one by one.",
      ),
    podSecurity: z
      .enum(["privileged", "baseline", "restricted"])
      .default("baseline")
      .describe(
        "Pod Security Standard for namespaces that do not set their own by label. CIS recommends restricted. Default: baseline.",
      ),
    privilegedNamespaces: z
      .array(shapes.name)
      .default([])
      .describe("Namespaces without an enforced Pod Security Standard, in addition to kube-system. Default: none."),
  })
  .prefault({});

// k3s leaves a rewrite out that it cannot read, and goes on.
const expression = z.string().refine(isExpression, "a regular expression that k3s reads");

function isExpression(text: string): boolean {
  try {
    new RegExp(text);
    return !/\(\?(?!:)|\\[1-9]/.test(text);
  } catch {
    return false;
  }
}

const registryName = z
  .string()
  .regex(/^[A-Za-z0-9.-]+(:\d+)?$/, "a registry such as docker.io or registry.example:5000");

const registries = z
  .strictObject({
    mirrors: z
      .record(z.union([registryName, z.literal("*")]), z.array(urlShape({ protocol: /^https?$/ })).min(1))
      .default({})
      .describe("For each registry (or * for all), the endpoints to try before it, in this order."),
    rewrites: z
      .record(z.union([registryName, z.literal("*")]), z.record(expression, z.string()))
      .default({})
      .describe(
        "For a registry of `mirrors`: how names of its images are changed there, from a regular expression to its replacement, such as `^rancher/(.*): mirror/$1`.",
      ),
    fallback: z
      .boolean()
      .default(true)
      .describe("Try the registry itself if its mirrors do not have an image. Default: true."),
    logins: z
      .record(
        registryName,
        z.strictObject({
          username: z.string().min(1).describe("User name at that registry."),
          password: shapes.secretName.describe("The secret that holds its password or token."),
        }),
      )
      .default({})
      .describe("Credentials of the nodes, by registry. Default: nobody."),
    authorities: z
      .record(registryName, certificates)
      .default({})
      .describe("Certificates of registries' CAs, by registry, in PEM form. Default: those of the host."),
    embedded: z
      .boolean()
      .default(false)
      .describe(
        "Nodes share images with each other (k3s' embedded registry mirror; TCP 5001 and 6443 between all nodes). Default: false.",
      ),
  })
  .superRefine(({ mirrors, rewrites, logins }, context) => {
    const problem = (path: string[], message: string): void => {
      context.addIssue({ code: "custom", path, message });
    };
    for (const name of Object.keys(rewrites)) {
      if (!Object.hasOwn(mirrors, name))
        problem(["rewrites", name], "must be among `mirrors` too: names are rewritten for mirrors only");
    }
    for (const [name, endpoints] of Object.entries(mirrors)) {
      // What is no URL is told of by itself.
      for (const { protocol, host } of endpoints
        .filter((endpoint) => URL.canParse(endpoint))
        .map((endpoint) => new URL(endpoint))) {
        if (protocol === "http:" && Object.hasOwn(logins, host)) {
          problem(["mirrors", name], `must begin with https: the password for ${host} would be sent unencrypted`);
        }
      }
    }
  })
  .prefault({});

const adopt = z
  .strictObject({
    serverToken: shapes.secretName.describe("The secret that holds its token: /var/lib/rancher/k3s/server/token."),
    agentToken: shapes.secretName
      .optional()
      .describe("The secret that holds its agent token, if it has one of its own. Default: the server token."),
  })
  .describe(
    "Takes over the k3s cluster that already runs on these machines, without a restart: what is declared takes effect at the next start. Keep it here afterwards, as its tokens are still needed.",
  );

const upgrade = z
  .strictObject({
    drain: z.boolean().default(true).describe("Move pods away before a node is upgraded. Default: true."),
    drainSeconds: z.int().min(10).default(300).describe("How long that may take, in seconds. Default: 300."),
  })
  .prefault({});

/** The user's k3s settings of a site. Strict: an unknown key is an error. */
export const k3sSettings = z.strictObject({
  version: z
    .string()
    .regex(/^v1\.\d+\.\d+\+k3s\d+$/, "a k3s version such as v1.34.3+k3s1")
    .default(defaultVersion)
    .describe(
      `k3s version. A change upgrades the cluster: servers one by one, then agents. Servers cannot skip a minor version, and there is no downgrade. Default: ${defaultVersion}; changes with releases of Isthmus, so state it to keep a cluster at its version.`,
    ),
  checksums: z
    .strictObject({
      installer: sha256
        .optional()
        .describe("SHA-256 of install.sh at that version. Default: the one that Isthmus knows for that version."),
      amd64: archiveChecksums.optional(),
      arm64: archiveChecksums.optional(),
    })
    .prefault({})
    .describe(
      "SHA-256 checksums of the downloaded files. Default: those that Isthmus knows for that version; preview names missing ones, and where to find them.",
    ),
  source: source.prefault({}).describe("Where the files come from."),
  api,
  clusterCidr: cidr
    .default("10.42.0.0/16")
    .describe("Network of the pods. Each site needs a different one. Cannot be changed later."),
  serviceCidr: cidr
    .default("10.43.0.0/16")
    .describe("Network of the services. Each site needs a different one. Cannot be changed later."),
  flannel: z
    .enum(["vxlan", "host-gw", "wireguard-native", "none"])
    .default("vxlan")
    .describe(
      "How pods of different nodes reach each other; wireguard-native encrypts; none is for another CNI: that of an adopted cluster (`adopt`), or of a service such as calico, which turns flannel off by itself. Default: vxlan.",
    ),
  disable: z
    .array(z.enum(["servicelb", "traefik", "local-storage", "metrics-server", "coredns"]))
    .default(["servicelb", "traefik"])
    .describe(
      "Components of k3s that are not installed. Default: servicelb and traefik. Not allowed: to disable coredns if pods of a service look up names, to keep servicelb beside the service metallb, or traefik beside the service traefik.",
    ),
  secretsEncryption: z
    .boolean()
    .default(true)
    .describe("Encrypt Secrets in etcd. Default: true. Cannot be changed here once the cluster runs."),
  agentLanes: z
    .int()
    .min(1)
    .max(50)
    .default(5)
    .describe("How many agents are set up or changed at the same time. Default: 5."),
  waitSeconds: z
    .int()
    .min(30)
    .default(300)
    .describe("How long a node may take to become Ready, in seconds. Default: 300."),
  snapshotter: z
    .enum(["overlayfs", "native", "fuse-overlayfs"])
    .default("overlayfs")
    .describe("containerd's snapshotter. Default: overlayfs."),
  kubeletArguments: z
    .array(z.string().regex(/^[a-z][a-z0-9-]*=/, "an argument of the kubelet such as max-pods=150"))
    .default([])
    .describe("Additional arguments for every kubelet. Default: none."),
  diskMib: z
    .int()
    .min(0)
    .default(4096)
    .describe("Free space that /var/lib must have before k3s is installed, in MiB. Default: 4096."),
  hardening: hardening.describe("How far the cluster is hardened."),
  tokens: tokens.describe("Tokens that nodes join with, and that snapshots are restored with."),
  snapshots: snapshots.describe("Snapshots of etcd."),
  registries: registries.describe("Where images come from."),
  adopt: adopt.optional(),
  upgrade: upgrade.describe("How nodes are upgraded to another version."),
});

export type K3sSettingsInput = z.input<typeof k3sSettings>;
export type K3sSettings = z.output<typeof k3sSettings>;
