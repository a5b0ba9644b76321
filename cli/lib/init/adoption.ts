import type { Proposal } from "./proposal.ts";

/**
 * What the file of a running cluster begins with; an inventory's settings come after it. These are the defaults of k3s where ours differ:
 * with ours, its next start would remove the Traefik and ServiceLB that its applications are reached by.
 */
export const adoption: readonly Proposal[] = [
  { from: "--adopt", key: ["kubernetes", "adopt"], value: { serverToken: "k3sToken" } },
  { from: "--adopt", key: ["kubernetes", "secretsEncryption"], value: false },
  { from: "--adopt", key: ["kubernetes", "disable"], value: [] },
];
