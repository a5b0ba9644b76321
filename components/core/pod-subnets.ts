import { addressAfter, addressBits, cidrRange, prefixLength } from "./addresses.ts";

/** The prefix of each node's part of the pods' network: the defaults of kube-controller-manager's `--node-cidr-mask-size-ipv4` and `-ipv6`, which k3s keeps. */
export const podSubnetPrefix = (podCidr: string): number => (addressBits(podCidr) === 32 ? 24 : 64);

/** How many nodes the pods' network has room for. */
export const podSubnetCount = (podCidr: string): number =>
  Math.floor(2 ** (podSubnetPrefix(podCidr) - prefixLength(podCidr)));

/** The first address of a node's part, counting parts from 0. */
export const podSubnetStart = (podCidr: string, index: number): string =>
  addressAfter(cidrRange(podCidr).first, index * 2 ** (addressBits(podCidr) - podSubnetPrefix(podCidr))).toString();
