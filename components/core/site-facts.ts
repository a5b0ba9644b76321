import type { Alert } from "./alert.ts";
import type { BackupStoreOffer } from "./capabilities/backup-store.ts";
import type { Dashboard } from "./dashboard.ts";
import type { Scrape } from "./scrape.ts";
import type { SourcePath } from "./source-path.ts";
import type { SiteTopology } from "./topology.ts";

/** A range of addresses that load balancers hand out. */
export interface AddressPool {
  readonly name: string;
  /** First and last address, both included. */
  readonly first: string;
  readonly last: string;
  readonly from: SourcePath;
}

/** A network of a site. What answers ARP there has to stand in it. */
export interface SiteNetwork {
  readonly name: string;
  readonly cidr: string;
  /** The nodes whose address is in it. */
  readonly nodes: readonly string[];
}

/** Another site, as far as the stack files say. */
export interface PeerFacts {
  readonly name: string;
  readonly domain: string;
  /** Its nodes, by addresses at which this site reaches them. Empty: no network between the sites is stated. */
  readonly nodes: readonly { readonly name: string; readonly address: string }[];
  /** Where its backups go, as it says that itself: secrets are those of its own stack. Absent: nowhere. */
  readonly backups?: BackupStoreOffer | undefined;
}

/** Snapshots of etcd that every server takes by schedule. */
export interface SnapshotFacts {
  /** The longest time between two, in minutes. */
  readonly pauseMinutes: number;
  /** How old the newest may be before something is wrong, in minutes. */
  readonly oldestMinutes: number;
  /** Whether they are brought to an object store, too. */
  readonly stored: boolean;
  /** Where in it. `endpoint` is a URL, `ca` in PEM. */
  readonly store?:
    (Readonly<Record<"endpoint" | "region" | "bucket" | "folder", string>> & { readonly ca?: string }) | undefined;
}

/** The site as services see it: plain facts, nothing of Pulumi. */
export interface SiteFacts {
  readonly name: string;
  /** The site's own DNS zone, such as `site-a.home.arpa`. */
  readonly domain: string;
  readonly topology: SiteTopology;
  readonly networks: readonly SiteNetwork[];
  readonly pools: Readonly<Record<string, AddressPool>>;
  readonly kubernetes: {
    readonly version: string;
    readonly podCidr: string;
    readonly serviceCidr: string;
    /** As the stack file has it; it does not run where a service provides `cni`. */
    readonly flannel: "vxlan" | "host-gw" | "wireguard-native" | "none";
    /** Whether k3s brings its own StorageClass `local-path`, and makes it the default one. */
    readonly localStorage: boolean;
    readonly snapshots: SnapshotFacts;
    /** How long pods may take to leave a node before it is upgraded. Absent: they stay. */
    readonly drainSeconds?: number | undefined;
  };
  readonly peers: readonly PeerFacts[];
  /** Where it tells the fleet's witness that it is alive. Absent: there is none. */
  readonly witnessUrl?: string;
  /** What its services want a person to be told of. */
  readonly alerts: readonly Alert[];
  readonly scrapes: readonly (Scrape & { readonly instance: string; readonly namespace: string })[];
  /** What people may look at of its services. */
  readonly dashboards: readonly Dashboard[];
  /** Of its services, those that k3s runs, too. */
  readonly namespaces: readonly string[];
}
