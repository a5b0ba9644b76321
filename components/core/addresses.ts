import { isIP } from "node:net";
import ipaddr from "ipaddr.js";

/** An address to compare with others; in stack files and plans it is text. Its `kind()` is `ipv4` or `ipv6`. */
export type Address = ipaddr.IPv4 | ipaddr.IPv6;

export type AddressFamily = ReturnType<Address["kind"]>;

/** Consecutive addresses of one family, both ends included. */
export interface AddressRange {
  readonly first: Address;
  readonly last: Address;
}

const families: Readonly<Record<number, AddressFamily>> = { 4: "ipv4", 6: "ipv6" };

/** What a text is an address of; `undefined` where it is none, such as a DNS name. */
export function familyOf(text: string): AddressFamily | undefined {
  // ipaddr.js also takes what `inet_aton` does, 10.1 for 10.0.0.1, and is slow to refuse a name.
  return families[isIP(text)];
}

/** Throws where the text is no address. */
export const parseAddress = (text: string): Address => libraryFor(text).parse(text);

/** The library itself would try one family after the other, which takes a large fleet long. */
const libraryFor = (text: string): typeof ipaddr.IPv4 | typeof ipaddr.IPv6 =>
  text.includes(":") ? ipaddr.IPv6 : ipaddr.IPv4;

/** What no router of the internet passes on: addresses of machines themselves, of homes, and those of RFC 6598, from which overlays take theirs. */
const notOnTheInternet: ReadonlySet<string> = new Set([
  "private",
  "carrierGradeNat",
  "uniqueLocal",
  "linkLocal",
  "loopback",
  "unspecified",
]);

/** Whether an address leads nowhere from the internet. */
export const isPrivateAddress = (address: string): boolean => notOnTheInternet.has(parseAddress(address).range());

/** An address or a DNS name as it stands in a URL. */
export const urlHost = (host: string): string => (familyOf(host) === "ipv6" ? `[${host}]` : host);

/** The host of a URL as `familyOf` takes it: an IPv6 address is without its brackets. */
export const hostOfUrl = (url: string): string => new URL(url).hostname.replace(/^\[(.*)\]$/, "$1");

/** The length in bits of an address, or of the addresses of a network in CIDR notation. */
export const addressBits = (text: string): 32 | 128 => (text.includes(":") ? 128 : 32);

/** The network that holds this address alone. */
export const hostCidr = (address: string): string => `${address}/${String(addressBits(address))}`;

/** For sorting, from the lowest; every IPv4 address is below every IPv6 one. */
export function compareAddresses(a: Address, b: Address): number {
  const [left, right] = [partsOf(a), partsOf(b)];
  if (left.length !== right.length) return left.length - right.length;
  const differs = left.findIndex((part, index) => part !== right[index]);
  return (left[differs] ?? 0) - (right[differs] ?? 0);
}

const partsOf = (address: Address): readonly number[] => ("octets" in address ? address.octets : address.parts);

/** A range that is written as its two ends. */
export const rangeBetween = ({ first, last }: { readonly first: string; readonly last: string }): AddressRange => ({
  first: parseAddress(first),
  last: parseAddress(last),
});

/** The address that comes so many places behind another one. */
export function addressAfter(address: Address, places: number): Address {
  const bytes = address.toByteArray();
  let rest = places;
  for (let at = bytes.length - 1; at >= 0 && rest > 0; at -= 1) {
    // Byte by byte: a sum with the whole of `rest` would be rounded above 2 ** 53.
    const sum = (bytes[at] ?? 0) + (rest % 256);
    bytes[at] = sum % 256;
    rest = Math.floor(rest / 256) + Math.floor(sum / 256);
  }
  return ipaddr.fromByteArray(bytes);
}

/** All addresses of a network in CIDR notation, its own and the broadcast address included. */
export function cidrRange(cidr: string): AddressRange {
  const library = libraryFor(cidr);
  return { first: library.networkAddressFromCIDR(cidr), last: library.broadcastAddressFromCIDR(cidr) };
}

/** How many bits of its addresses a network in CIDR notation has in common. */
export const prefixLength = (cidr: string): number => libraryFor(cidr).parseCIDR(cidr)[1];

/** The network that `cidr` is in when its host bits are cleared: `10.0.20.7/24` → `10.0.20.0/24`. */
export const canonicalCidr = (cidr: string): string =>
  `${cidrRange(cidr).first.toString()}/${String(prefixLength(cidr))}`;

export function contains(range: AddressRange, address: string): boolean {
  const one = parseAddress(address);
  return overlap(range, { first: one, last: one });
}

export function overlap(a: AddressRange, b: AddressRange): boolean {
  return compareAddresses(a.first, b.last) <= 0 && compareAddresses(b.first, a.last) <= 0;
}

/**
 * The addresses of `cidr` that a machine may have: without the first, which is the network's own (in IPv6 that of any of its
 * routers), and without IPv4's broadcast address. A network of two has neither (RFC 3021, RFC 6164).
 */
export function usableRange(cidr: string): AddressRange {
  const { first, last } = cidrRange(cidr);
  const isIPv4 = first.kind() === "ipv4";
  if (prefixLength(cidr) >= (isIPv4 ? 31 : 127)) return { first, last };
  const size = 2 ** (32 - prefixLength(cidr));
  return { first: addressAfter(first, 1), last: isIPv4 ? addressAfter(first, size - 2) : last };
}
