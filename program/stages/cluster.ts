import type { ClusterUpkeep } from "@isthmus/k3s";
import { K3sCluster, type K3sClusterArgs } from "@isthmus/k3s/components";
import { UpgradeSnapshots } from "@isthmus/proxmox/components";
import { Provider } from "@pulumi/kubernetes/provider.js";
import { log, type Output, type Resource } from "@pulumi/pulumi";
import type { SitePlan } from "../../plan/plans.ts";
import { snapshotSecrets } from "../../plan/secrets.ts";
import { leadingTo } from "../api-over-overlay.ts";
import { sshKeyOf, type Machines } from "./machines.ts";
import type { StageOptions } from "./options.ts";

export interface ClusterOptions extends StageOptions {
  readonly machines: Machines;
  /** What hosts need before anything of the cluster comes to them. */
  readonly after: readonly Resource[];
  /** From `apiOverOverlay`. Default: the API's own address. */
  readonly apiAt?: string | undefined;
  /** What this stack's last run that ended well found out about its cluster. */
  readonly before?: ClusterUpkeep | undefined;
}

/** A cluster, and what Kubernetes objects on it are made by. */
export interface BuiltCluster {
  readonly cluster: K3sCluster;
  /** The administrator's, with an address that is reached from where the site is managed. Secret. */
  readonly kubeconfig: Output<string>;
  readonly provider: Provider;
}

/** Joins the machines to a cluster, after a look at whether each has what it needs. */
export function buildCluster(plan: SitePlan, { parent, apiAt, ...options }: ClusterOptions): BuiltCluster {
  const { name } = plan.facts;
  const aroundInstall = withSnapshots(plan, { secret: options.secret, parent });
  const cluster = new K3sCluster(`${name}-k3s`, { ...clusterArgs(plan, options), aroundInstall }, { parent });
  const kubeconfig = apiAt === undefined ? cluster.kubeconfig : cluster.kubeconfig.apply(leadingTo(apiAt));
  const provider = new Provider(
    `${name}-kubernetes`,
    {
      kubeconfig,
      clusterIdentifier: cluster.clusterIdentifier,
      // After a kill the engine creates again what it may have made already.
      upsertExistingObjects: true,
      // Fields that a run of an older version holds under a name that was made up are taken over (docs/decisions/0017-one-field-manager.md).
      enablePatchForce: true,
      // A changed Secret is written over: replaced, it would be gone for a while, or for good after a kill.
      enableSecretMutable: true,
      enableConfigMapMutable: true,
    },
    // Another provider is another cluster: everything on this one would be deleted. And a plain destroy stops here.
    { parent: cluster, protect: true },
  );
  return { cluster, kubeconfig, provider };
}

function withSnapshots(
  { facts, machines: { virtual: plan }, cluster }: SitePlan,
  { secret, parent }: StageOptions,
): K3sClusterArgs["aroundInstall"] {
  if (plan?.snapshotBeforeUpdate !== true) return undefined;
  if (cluster.upgradedBy === "controller") {
    void log.info("VMs get no snapshot before system-upgrade-controller upgrades k3s (docs/guide/upgrades.md)");
    return undefined;
  }
  const args = { plan, version: cluster.settings.version, secretValue: secret };
  const snapshots = new UpgradeSnapshots(`${facts.name}-vm-snapshots`, args, { parent });
  return snapshots.around.bind(snapshots);
}

/** The plan of a cluster with the values of the secrets that its settings name. */
function clusterArgs(
  { cluster: plan, preparation, site }: SitePlan,
  { machines, secret, after, before }: Omit<ClusterOptions, "parent" | "apiAt">,
): K3sClusterArgs {
  const { adopt, registries, snapshots } = plan.settings;
  return {
    plan,
    programs: preparation.programs,
    machines,
    after,
    before,
    privateKey: sshKeyOf(site, secret),
    snapshotKeys:
      snapshots.s3 === undefined
        ? undefined
        : { accessKey: secret(snapshotSecrets.accessKey), secretKey: secret(snapshotSecrets.secretKey) },
    registryLogins: Object.fromEntries(
      Object.entries(registries.logins).map(([registry, { username, password }]) => [
        registry,
        secret(password).apply((text) => ({ username, password: text })),
      ]),
    ),
    tokens:
      adopt === undefined
        ? undefined
        : { server: secret(adopt.serverToken), agent: secret(adopt.agentToken ?? adopt.serverToken) },
  };
}
