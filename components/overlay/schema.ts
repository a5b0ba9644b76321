import { hasUserInfo, shapes, urlShape } from "@isthmus/core";
import { z } from "zod";
import { pinnedRelease } from "./pins.ts";

const cidr = shapes.cidr("10.147.17.0/24").describe("The overlay's network: every `overlay` address is in it.");

const sha256 = z.string().regex(/^[0-9a-f]{64}$/, "a SHA-256: 64 hexadecimal digits in lower case");

const release = z.strictObject({
  version: z
    .string()
    .regex(/^\d+\.\d+\.\d+$/, "a version such as 1.102.5")
    .describe("The version, as in the names of its files."),
  amd64: sha256.describe(
    "SHA-256 of tailscale_<version>_amd64.tgz: its publisher states it in a file beside it, .sha256.",
  ),
  arm64: sha256.describe("SHA-256 of tailscale_<version>_arm64.tgz."),
});

const ports = z.array(z.int().min(1).max(65_535)).min(1);

const bridged = z.strictObject({
  site: shapes.name.describe("The site of that node, such as site-a."),
  node: z.string().describe("The node that is its bridge, such as pi-1. It may then send from any MAC address."),
  address: shapes.address.describe("Its address on the overlay, such as 10.147.17.40."),
  ports: ports.describe("TCP ports that members may connect to there, such as [443]."),
});

const zerotier = z.strictObject({
  provider: z
    .literal("zerotier")
    .describe("ZeroTier. With `controller` or `network`, machines join by themselves; without them, by hand."),
  cidr,
  controller: z
    .strictObject({
      site: shapes.name.describe("The site where it is."),
      node: z.string().describe("The node that it runs on, beside the cluster."),
      autoAssign: shapes.addressRange
        .optional()
        .describe(
          "Addresses for phones and others that a person lets in, such as 10.147.17.200-10.147.17.250. Default: each gets its own from whoever lets it in.",
        ),
      broadcasts: ports
        .optional()
        .describe("UDP ports whose broadcasts reach all members, such as [9]. Default: none do."),
      bridged: z
        .array(bridged)
        .optional()
        .describe(
          "VMs or containers that are on the overlay by way of a node, with a MAC address of their own. Default: no node is a bridge.",
        ),
    })
    .optional()
    .describe(
      "One of your nodes as the network's controller: it makes the network, and lets in exactly the nodes with an `overlay` address. Default: none of them is.",
    ),
  network: z
    .string()
    .regex(/^[0-9a-f]{16}$/, "the id of a network: 16 hexadecimal digits in lower case")
    .optional()
    .describe(
      "The id of a network that is there. Where its controller is not one of your nodes, a person lets machines in there. Default: `controller` makes one.",
    ),
});

// What a tag may be: https://github.com/tailscale/tailscale/blob/v1.102.5/tailcfg/tailcfg.go (`CheckTag`).
const tag = z.string().regex(/^tag:[a-zA-Z][a-zA-Z0-9-]*$/, "a tag such as tag:isthmus");

const tailscale = z.strictObject({
  provider: z
    .literal("tailscale")
    .describe(
      "Tailscale or Headscale. With the secret `overlayKey` in a site's stack, its machines join by themselves; without it, by hand.",
    ),
  cidr,
  controlServer: urlShape({ protocol: /^https?$/ })
    .optional()
    .describe("Your own control server, such as https://headscale.example.org. Default: Tailscale's."),
  tags: z
    .array(tag)
    .min(1)
    .optional()
    .describe(
      "Tags that machines ask for when they join. Keys of tagged machines do not expire. Needed if `overlayKey` is an OAuth client's secret. Default: those of the auth key.",
    ),
  magicDns: z
    .boolean()
    .optional()
    .describe(
      "Machines ask the tailnet's name servers. Default: false for those that Isthmus joins, as it was for others.",
    ),
  release: release
    .optional()
    .describe(`Another version than ${pinnedRelease.version}, which Isthmus installs where there is none.`),
  source: z
    .string()
    .regex(/^(https?:\/\/|\/)\S+$/, "a URL, or a folder on every machine, that holds the release's files")
    .refine((url) => !hasUserInfo(url), "must have no user and password before the host")
    .optional()
    .describe("Where the release's files are, as a URL or a folder on every machine. Default: pkgs.tailscale.com."),
});

const routed = z.strictObject({
  provider: z
    .literal("routed")
    .describe(
      "Routers join the sites' own networks: every node is reached by its `address`, and nothing is installed. The networks must not overlap.",
    ),
});

/** What carries traffic between the sites. On any, a service is reached at a port on addresses that nodes own. */
export const overlaySchema = z.discriminatedUnion("provider", [zerotier, tailscale, routed]);

export type OverlaySettings = z.output<typeof overlaySchema>;
export type ZerotierSettings = z.output<typeof zerotier>;
export type TailscaleSettings = z.output<typeof tailscale>;

/** The overlay's own network; routers need none. */
export const overlayCidr = (overlay: OverlaySettings | undefined): string | undefined =>
  overlay === undefined || overlay.provider === "routed" ? undefined : overlay.cidr;
