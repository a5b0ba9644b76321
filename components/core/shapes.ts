import { z } from "zod";
import { labelsShape, taintShape } from "./labels.ts";
import { dnsLabel, dnsName, srvName } from "./names.ts";
import { quantityPattern } from "./quantity.ts";

const wanted = {
  bytes: "an amount such as 512Mi, 16Gi or 2Ti",
  cpu: 'whole cores such as "2" or thousandths such as "500m", in quotes',
  duration: "a span of time such as 30s, 15m, 12h or 14d",
  days: "whole days such as 14d",
} as const;

const wantedRange = "one address, or two such as 10.0.20.200-10.0.20.209";

/**
 * What stack files may say of addresses: they are IPv4, like everything that is built. docs/change-requests.md lists what else relies
 * on it, and config/not-supported.ts answers those who write IPv6.
 */
const ipv4Only = {
  address: z.ipv4("an IPv4 address such as 10.0.20.210"),
  /** `example`: a network as it would stand there. */
  cidr: (example: string) => z.cidrv4(`a network in CIDR notation such as ${example}`),
  /** Two addresses and what lies between them; one address is a range of itself. */
  addressRange: z
    .string()
    .refine((text) => {
      const ends = text.split("-");
      return ends.length <= 2 && ends.every((end) => z.ipv4().safeParse(end).success);
    }, wantedRange)
    .transform((text) => {
      const [first = "", last = first] = text.split("-");
      return { first, last };
    }),
} as const;

/** Shapes that schemas of services share. Messages say what would be valid; the finding adds the bad value. */
export const shapes = {
  bytes: z
    .templateLiteral([z.number(), z.enum(["Mi", "Gi", "Ti"])], wanted.bytes)
    .refine((value) => quantityPattern.bytes.test(value), wanted.bytes),
  cpu: z
    .union([z.templateLiteral([z.number(), "m"]), z.templateLiteral([z.number()])], wanted.cpu)
    .refine((value) => quantityPattern.cpu.test(value), wanted.cpu),
  duration: z
    .templateLiteral([z.number(), z.enum(["s", "m", "h", "d"])], wanted.duration)
    .refine((value) => quantityPattern.duration.test(value), wanted.duration),
  days: z
    .templateLiteral([z.number(), "d"], wanted.days)
    .refine((value) => quantityPattern.duration.test(value), wanted.days),
  timeOfDay: z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/, 'a time of day in quotes such as "01:30"'),
  name: z
    .string()
    .regex(dnsLabel, "a name of lower-case letters, digits and hyphens, at most 63, such as main or vault-2"),
  hostName: z.string().regex(dnsName, "a DNS name in lower case, such as vault.site-a.home.arpa"),
  loginGroup: z
    .string()
    .regex(/^[\w.@/-]+( [\w.@/-]+)*$/, "the name of a group, such as admins: letters, digits, spaces and . _ @ / -"),
  srvName: z.string().regex(srvName, "a service and its transport as SRV records name them, such as _minecraft._tcp"),
  // https://github.com/torvalds/linux/blob/v6.12/net/core/dev.c (`dev_valid_name`): at most 15 characters, no slash, colon or space.
  networkInterface: z
    .string()
    .regex(
      /^(?!\.{1,2}$)[^\s/:]{1,15}$/,
      "a network interface such as eth0: at most 15 characters, no space, slash or colon",
    ),
  mac: z
    .string()
    .regex(/^[0-9A-F][02468ACE](:[0-9A-F]{2}){5}$/, "must be a unicast MAC address in capitals: BC:24:11:00:20:10"),
  ...ipv4Only,
  secretName: z
    .string()
    .regex(
      /^[a-zA-Z][a-zA-Z0-9]{0,62}$/,
      "the name of a secret in camelCase such as b2SecretKey, never the secret itself",
    ),
  // https://longhorn.io/docs/1.12.1/nodes-and-volumes/nodes/storage-tags/
  diskTags: z
    .array(z.string().regex(dnsLabel, "a tag of lower-case letters, digits and hyphens, such as nvme"))
    .min(1, "at least one tag, such as [nvme]"),
  taint: taintShape,
  labels: labelsShape,
} as const;

/** A URL without user and password, which are secrets: everybody who can read the stack file would see them. */
export function urlShape(options: { readonly protocol: RegExp; readonly error?: string }): z.ZodURL {
  return z.url(options).refine((text) => !hasUserInfo(text), {
    error: "must have no user and password before the host: they would be here in plain text",
  });
}

export const hasUserInfo = (url: string): boolean => /^[a-z][a-z0-9+.-]*:\/\/[^/?#]*@/i.test(url);
