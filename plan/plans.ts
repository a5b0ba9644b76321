import type { Assessment, FleetFootprint } from "@isthmus/availability";
import type { Finding, SiteFacts } from "@isthmus/core";
import type { FirewallPlan } from "@isthmus/firewall";
import type { WitnessPlan } from "@isthmus/hosts";
import type { ClusterPlan } from "@isthmus/k3s";
import type { ConfiguredService } from "../config/configured-service.ts";
import type { Model, SiteModel } from "../config/load.ts";
import type { DnsRecord } from "./dns-record.ts";
import type { Link } from "./links.ts";
import type { NeededSecret } from "./secrets.ts";
import type { ServicePlan } from "./service-plans.ts";
import type { MachinesPlan } from "./stages/machines.ts";
import type { OverlayPlan } from "./stages/overlay.ts";
import type { PreparationPlan } from "./stages/preparation.ts";

/** What else a stack file says of its site: nodes are in the plan's `facts`, what Proxmox is asked for in its `machines`. */
export interface SiteStatement extends Pick<
  SiteModel,
  | "name"
  | "networks"
  | "hosts"
  | "ssh"
  | "kubernetes"
  | "firewall"
  | "pools"
  | "promises"
  | "exceptions"
  | "secrets"
  | "secretsFile"
  | "from"
> {
  /** Without those that k3s brings. */
  readonly services: readonly Pick<ConfiguredService, "instance" | "args" | "from">[];
}

/**
 * Everything that will be at one site, stage by stage: whoever shows, judges or registers it reads it here. Plain data, which
 * JSON keeps as it is.
 */
export interface SitePlan {
  readonly site: SiteStatement;
  readonly facts: SiteFacts;
  readonly machines: MachinesPlan;
  readonly preparation: PreparationPlan;
  /** Absent where the fleet has none. */
  readonly overlay?: OverlayPlan;
  /** Absent where the site's stack file does not ask for it. */
  readonly firewall?: FirewallPlan;
  readonly cluster: ClusterPlan;
  readonly services: readonly ServicePlan[];
  /** Only at the site that manages the fleet's witness. */
  readonly witness?: WitnessPlan;
  readonly dnsRecords: readonly DnsRecord[];
  /** What waits for other sites on a first `up`. */
  readonly links: readonly Link[];
  readonly secrets: readonly NeededSecret[];
}

export interface FleetPlan {
  readonly model: Model;
  readonly sites: readonly SitePlan[];
  readonly footprint: FleetFootprint;
  /** What each failure does to each service. */
  readonly assessments: readonly Assessment[];
  /** Everything that is wrong with the stack files, in the order of files. Nothing is deployed while there is any. */
  readonly findings: readonly Finding[];
}
