import type { ClusterAccess, ClusterUpkeep } from "@isthmus/k3s";
import type { K3sCluster } from "@isthmus/k3s/components";
import type { OverlayMembers } from "@isthmus/overlay";
import * as pulumi from "@pulumi/pulumi";
import { linksOf, type Link } from "../plan/links.ts";
import type { SitePlan } from "../plan/plans.ts";
import { exportsOf } from "./exports.ts";
import { everyLine, type KeptLines } from "./kept-lines.ts";
import { firewallToRemember } from "./forgotten-firewall.ts";
import type { KnownValues } from "./known-values.ts";
import { newVaults } from "./new-vaults.ts";
import type { Peer } from "./peers.ts";
import { resolve } from "./resolve.ts";
import type { Joined } from "./stages/overlay.ts";
import { linkedFor } from "./stages/services.ts";
import { vmOutputs, type VmOutputs, type VmsBuilt } from "./vm-outputs.ts";

/** What a stack gives out. `exports` and `exportSecrets` are for other sites, `peers` and `peerSecrets` for its own next run. */
export interface SiteOutputs extends VmOutputs {
  readonly site: string;
  readonly kubeconfig: pulumi.Output<string>;
  /** What `npx isthmus status`, `snapshot` and `restore` work with. Secret. */
  readonly clusterAccess: pulumi.Output<ClusterAccess>;
  /** What its own next run begins with. */
  readonly clusterUpkeep: pulumi.Output<ClusterUpkeep>;
  /** How its machines are on the overlay, for people and for its own next run. Absent where they join by hand. */
  readonly overlayMembers?: pulumi.Output<OverlayMembers>;
  /** The keys that Vault was ever opened with here, by instance, one a line, the newest first. Secret. */
  readonly unsealKeys: pulumi.Output<KeptLines>;
  /** The archives that databases ever had here, by cluster, one a line, the newest first. */
  readonly databaseArchives: pulumi.Output<KeptLines>;
  readonly exports: pulumi.Input<unknown>;
  readonly exportSecrets: pulumi.Output<unknown>;
  /** For people, by name, such as the certificate that Secrets are sealed with. */
  readonly [more: string]: unknown;
  readonly dnsRecords: readonly { name: string; type: string; value: string; ttl: number }[];
  readonly pendingLinks: readonly (Link & { readonly why: string })[];
  readonly afterwards: readonly string[];
  readonly peers: Readonly<Record<string, unknown>>;
  readonly peerSecrets: pulumi.Output<Readonly<Record<string, unknown>>>;
}

interface Built extends KnownValues, VmsBuilt {
  readonly cluster: Pick<K3sCluster, "kubeconfig" | "access" | "upkeep">;
  readonly joined: Joined | undefined;
  readonly peers: readonly Peer[];
  readonly keys: Readonly<Record<string, pulumi.Output<string>>>;
  readonly keysBefore: KeptLines;
  readonly archivesBefore: KeptLines;
}

export function outputsOf(plan: SitePlan, built: Built): SiteOutputs {
  const { cluster, joined, values, linked, peers, keys, keysBefore, archivesBefore } = built;
  const known = peers.filter((peer) => linked.has(peer.site));
  const forPeople = plan.services.flatMap(({ outputs }) => Object.entries(outputs));
  return {
    ...Object.fromEntries(forPeople.map(([name, leaf]) => [name, resolve(leaf, values)])),
    site: plan.facts.name,
    kubeconfig: pulumi.secret(cluster.kubeconfig),
    clusterAccess: cluster.access,
    clusterUpkeep: cluster.upkeep,
    ...(joined === undefined ? {} : { overlayMembers: joined.members.members }),
    unsealKeys: pulumi.secret(pulumi.all(keys).apply((now) => unsealKeys(keysBefore, now))),
    databaseArchives: archivesNow(plan, values).apply((now) => everyLine(archivesBefore, now)),
    ...vmOutputs(plan, built),
    ...firewallToRemember(plan),
    ...exportsOf(plan, values, joined),
    dnsRecords: plan.dnsRecords.map(({ name, type, value, ttl }) => ({ name, type, value, ttl })),
    pendingLinks: plan.services.flatMap((service) =>
      service.objects.flatMap((object) =>
        linksOf([{ ...service, objects: [object] }])
          .filter((link) => !linkedFor(object, service, { linked, values }).has(link.site))
          .map((link) => ({ ...link, why: whyPending(peers.find((peer) => peer.site === link.site)) })),
      ),
    ),
    afterwards: plan.services.flatMap((service) => service.afterwards),
    peers: Object.fromEntries(known.map((peer) => [peer.site, peer.values])),
    peerSecrets: pulumi.secret(Object.fromEntries(known.map((peer) => [peer.site, peer.secrets]))),
  };
}

function unsealKeys(before: KeptLines, now: KeptLines): KeptLines {
  for (const notice of newVaults(before, now)) void pulumi.log.warn(notice);
  return everyLine(before, now);
}

/** By cluster; one without a place to archive to has none yet. */
function archivesNow({ services }: SitePlan, values: KnownValues["values"]): pulumi.Output<KeptLines> {
  const stated = services.flatMap(({ exports }) => Object.entries(exports.databases ?? {}));
  const named = stated.map(([cluster, { archive }]) => [cluster, resolve(archive, values)] as const);
  return pulumi.output(Object.fromEntries(named)).apply((now: Readonly<Record<string, unknown>>) => ({
    ...Object.fromEntries(stated.map(([cluster]) => [cluster, ""])),
    ...Object.fromEntries(Object.entries(now).filter((one): one is [string, string] => typeof one[1] === "string")),
  }));
}

function whyPending(peer: Peer | undefined): string {
  return peer?.why ?? (peer === undefined ? "it was not looked for" : "its last `up` did not offer this yet");
}
