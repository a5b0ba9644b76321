import type {
  CapabilityName,
  ControlPlaneFacts,
  SiteTopology,
  SourcePath,
  StorageClassFacts,
  Topology,
  Workload,
} from "@isthmus/core";

import type { SeenFailure } from "./evidence.ts";

/**
 * Work that a service has outside of its site. Without it the service goes on, and leaves that work undone; what waits for
 * minutes is made up for.
 */
export interface Errand {
  /** What is left undone, as a clause: `volumes are not backed up`. */
  readonly undone: string;
  readonly needs: readonly Beyond[];
}

/** The internet, names that the site's name servers answer, or a service at some place. */
export type Beyond = "internet" | "names" | { readonly service: string; readonly to: "read" | "write" };

/** A service instance where it stands, as much of it as decides what it survives. */
export interface PlacedService {
  /** `site/instance`; only `instance` for one that spans sites. */
  readonly id: string;
  /** The site it stands at; absent for one that spans sites. */
  readonly site?: string | undefined;
  readonly workloads: readonly Workload[];
  /**
   * Who provides each capability here: the id of a service. Of a service that spans sites, `longhorn` means that of each
   * member's own site. An id that no service has is outside of the fleet, and taken as always there.
   */
  readonly providers: Readonly<Partial<Record<CapabilityName, string>>>;
  /** Services without which no node gets its images. Default: none, they come from elsewhere. */
  readonly imagesFrom?: readonly ImageSource[] | undefined;
  /** Default: none. */
  readonly errands?: readonly Errand[] | undefined;
  /** Default: nothing. */
  readonly keptOutside?: readonly KeptOutside[] | undefined;
  /** StorageClasses that it makes. Default: none. */
  readonly storageClasses?: readonly StorageClassFacts[] | undefined;
  readonly from: SourcePath;
}

/** Data in a store that others run, of which no second copy is known. */
export interface KeptOutside {
  readonly what: string;
  /** A site, or a place outside of all, which no failure takes. */
  readonly at: string;
}

/** A service that has images of another one. */
export interface ImageSource {
  /** Its id. */
  readonly service: string;
  /** It is asked whenever a container starts, not only on a node that has not got the image. */
  readonly atEachStart: boolean;
}

/** A service that runs something of which nobody said what it is. */
export interface NotStated {
  /** `site/instance`. */
  readonly service: string;
  readonly why: string;
}

/** All that verdicts are derived from. */
export interface FleetFootprint {
  readonly topology: Topology;
  readonly services: readonly PlacedService[];
  /** Services that no failure is judged for, and no node's room. Default: none. */
  readonly notStated?: readonly NotStated[] | undefined;
  /** Failures that were seen of real programs, for verdicts to name. Default: none. */
  readonly seen?: readonly SeenFailure[] | undefined;
}

const nothingStated: ControlPlaneFacts = {
  backup: { none: "nothing states where snapshots of etcd go", lacking: true },
  storageClasses: [],
};

/**
 * Ten seconds until etcd's voters have another leader, and 17 until the controllers do: their lease is 15 s long, and asked
 * for every 2 s. https://github.com/kubernetes/kubernetes/blob/v1.34.3/staging/src/k8s.io/component-base/config/v1alpha1/defaults.go
 */
const voters = { kind: "majority", election: "27s" } as const;

/** The id of a site's control plane among the services. */
export const controlPlaneId = (site: string): string => `${site}/kubernetes`;

/**
 * The Kubernetes control plane of a site as a service: a member on each server, of which a majority must run (embedded etcd).
 * `assess` adds it for each site with servers that does not state its own.
 */
export function controlPlaneOf(
  site: SiteTopology,
  from: SourcePath,
  { backup, storageClasses }: ControlPlaneFacts = nothingStated,
): PlacedService {
  const servers = site.nodes.filter((node) => node.role === "server").length;
  const workload: Workload = {
    name: "server",
    controller: "host",
    members: { perSite: { [site.name]: servers } },
    selector: {},
    // 1,606 MB and a third of a Raspberry Pi's core, with embedded etcd: https://docs.k3s.io/reference/resource-profiling
    requests: { memory: "1536Mi", cpu: "400m" },
    limits: { memory: "1536Mi" },
    architectures: ["amd64", "arm64"],
    uses: [],
    // The API server answers neither reads nor writes without etcd's quorum: its reads are linearizable.
    reads: voters,
    writes: voters,
    restarts: { by: "itself", within: "2m" },
    runsOn: { required: [], preferred: [], tolerations: [], spread: [{ over: "node", required: true }] },
    tried: { as: "etcd", but: "only etcd was tested: the controllers need up to 17 s more to renew their lease" },
    stores: {
      what: "the cluster's state",
      size: "1Gi",
      moves: "nowhere",
      freedFromDeadNode: false,
      backup,
    },
    reaches: [],
  };
  return { id: controlPlaneId(site.name), site: site.name, workloads: [workload], providers: {}, storageClasses, from };
}
