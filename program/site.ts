import { Site } from "@isthmus/core/components";
import type { ClusterUpkeep } from "@isthmus/k3s";
import type { OverlayMembers } from "@isthmus/overlay";
import type { FirstStart } from "@isthmus/proxmox";
import type * as pulumi from "@pulumi/pulumi";
import type { SitePlan } from "../plan/plans.ts";
import { siteArgs } from "./component-args.ts";
import type { KeptLines } from "./kept-lines.ts";
import { knownValues } from "./known-values.ts";
import { outputsOf, type SiteOutputs } from "./outputs.ts";
import type { Peer } from "./peers.ts";
import { warnOfForeignSeals } from "./sealed-secrets.ts";
import { buildCluster } from "./stages/cluster.ts";
import { buildFirewall } from "./stages/firewall.ts";
import { buildMachines } from "./stages/machines.ts";
import { buildOverlay } from "./stages/overlay.ts";
import { buildPreparation } from "./stages/preparation.ts";
import { buildServices } from "./stages/services.ts";
import { buildWitness } from "./stages/witness.ts";

export interface SiteInputs {
  readonly plan: SitePlan;
  /** A secret of the stack, by name. */
  readonly secret: (name: string) => pulumi.Output<string>;
  readonly peers: readonly Peer[];
  readonly chartMirror: string | undefined;
  /** Where the Kubernetes API is reached, if not at its own address. */
  readonly apiAt?: string | undefined;
  /** What this stack's last successful run found out about its cluster. */
  readonly before?: ClusterUpkeep | undefined;
  /** How that run found its machines on the overlay. */
  readonly membersBefore?: OverlayMembers | undefined;
  /** VMs that an earlier run left behind, with the ids to import them by. Default: none. */
  readonly imports?: Readonly<Record<string, string>> | undefined;
  /** What each VM has started from after this run, by name. Default: not known. */
  readonly started?: ReadonlyMap<string, FirstStart> | undefined;
  /** Keys that services had in former runs. Default: none. */
  readonly keysBefore?: KeptLines | undefined;
  /** Archives that databases had in former runs. Default: none. */
  readonly archivesBefore?: KeptLines | undefined;
}

/** Registers everything at one site: machines, their preparation, the overlay that they join, their cluster, and what runs on it. */
export function buildSite({
  plan,
  secret,
  peers,
  chartMirror: mirror,
  apiAt,
  before,
  membersBefore,
  imports,
  started = new Map(),
  keysBefore = {},
  archivesBefore = {},
}: SiteInputs): SiteOutputs {
  const { name: site } = plan.facts;
  const parent = new Site(site, siteArgs(plan));
  const machines = buildMachines(plan, { secret, parent, imports });
  const prepared = buildPreparation(plan, { secret, parent, machines });
  const joined = buildOverlay(plan, { secret, parent, machines, prepared, before: membersBefore, peers });
  const after = buildFirewall(plan, { secret, parent, machines, prepared, joined: joined?.members });
  const { cluster, kubeconfig, provider } = buildCluster(plan, { secret, parent, machines, after, apiAt, before });
  buildWitness(plan, { secret, parent, after: [cluster.complete] });
  const known = knownValues(plan, { secret, parent, peers });
  warnOfForeignSeals(plan, known.values);
  const { keys, made } = buildServices({ site, services: plan.services, ...known, provider, cluster, parent, mirror });
  return outputsOf(plan, {
    ...known,
    values: { ...known.values, made },
    cluster: { kubeconfig, access: cluster.access, upkeep: cluster.upkeep },
    machines,
    started,
    joined,
    peers,
    keys,
    keysBefore,
    archivesBefore,
  });
}
