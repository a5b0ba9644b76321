import type { Proposal } from "./proposal.ts";

/**
 * What the file of a running cluster begins with; an inventory's settings come after it. These are the defaults of k3s where ours differ:
 * with ours, its next start would remove the Traefik and ServiceLB that its applications are reached by.
 */
const ofK3s: readonly Proposal[] = [
  { from: "--adopt", key: ["kubernetes", "adopt"], value: { serverToken: "k3sToken" } },
  { from: "--adopt", key: ["kubernetes", "secretsEncryption"], value: false },
  { from: "--adopt", key: ["kubernetes", "disable"], value: [] },
];

/** An inventory's proposals for a cluster that runs: a service that its playbook has installed is not installed a second time. */
export const forAdoption = (proposals: readonly Proposal[]): readonly Proposal[] => [
  ...ofK3s,
  ...proposals.map((one) =>
    "key" in one && ["services", "pools"].includes(one.key[0] ?? "")
      ? { from: one.from, why: "the cluster runs that service already, and it stays as it is" }
      : one,
  ),
];
