import { ruleTable } from "./finding.ts";

/** Rules that several packages have findings of: services never import one another. */
const { rules, defineRule } = ruleTable("core");

export { rules as sharedRules };

export const evenVotersRule = defineRule({
  id: "even-voters",
  severity: "medium",
  summary: "The number of voters is odd: one more than an odd number only adds something that can fail.",
  fix: "Remove one voter from `nodes` or `voters`, or add one.",
  docs: "docs/reference/site.md#nodes",
  needsWhole: ["nodes"],
});

export const databaseOnNfsRule = defineRule({
  id: "database-on-nfs",
  severity: "high",
  summary: "Databases and Prometheus have disks, and no share of NFS.",
  fix: "Remove `volumes` of the service `nfs`, or add `services.longhorn` and choose it with `use`.",
  docs: "docs/reference/services/nfs.md",
});

export const noNodeOnNetworkRule = defineRule({
  id: "no-node-on-network",
  severity: "high",
  summary: "An address that is announced by ARP has nodes in its network.",
  fix: "Take the address from a network with nodes, or name the interface that they have there with `interface` or `interfaces`.",
  docs: "docs/reference/site.md#networks",
});

export const tooFewNodesRule = defineRule({
  id: "too-few-nodes",
  severity: "high",
  summary: "Members that may not share a node have a node each.",
  fix: "Ask for fewer members, or add `nodes` that may run them.",
  docs: "docs/reference/site.md#nodes",
});

export const volumesAlikeRule = defineRule({
  id: "volumes-alike",
  severity: "high",
  summary: "Who claims a volume of its own kind has a provider that makes such ones.",
  fix: "Claim the volume with `{}`, or add `services.longhorn` and choose it with `use`.",
  docs: "docs/reference/services/longhorn.md",
});

export const unknownPeerRule = defineRule({
  id: "unknown-peer",
  severity: "high",
  summary: "Every site that is named is a site of the fleet.",
  fix: "Write the name of another one of the `sites`.",
  docs: "docs/guide/reach-between-sites.md#reach-between-sites",
  needsWhole: [],
  oncePerName: true,
});

export const nothingToRestoreRule = defineRule({
  id: "nothing-to-restore",
  severity: "high",
  summary: "A restore test has backups in a store to fetch.",
  fix: "Add the store, or remove the test.",
  docs: "docs/guide/backups.md#test-other-backups",
});

export const unknownPoolRule = defineRule({
  id: "unknown-pool",
  severity: "high",
  summary: "Every pool that is named is a pool of the site.",
  fix: "Write the name of one of the site's `pools`.",
  docs: "docs/reference/site.md#pools",
  oncePerName: true,
});

export const unknownServiceRule = defineRule({
  id: "unknown-service",
  severity: "high",
  summary: "Every service that is named exists.",
  fix: "Write the name of a service, or say what it is with `service: NAME`.",
  docs: "docs/reference/services/README.md",
});

export const poolMissingRule = defineRule({
  id: "pool-missing",
  severity: "high",
  summary: "A site with MetalLB has addresses to hand out.",
  fix: "Add a range of addresses to `pools`.",
  docs: "docs/reference/services/metallb.md",
});
