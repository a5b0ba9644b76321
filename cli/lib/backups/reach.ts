import { UserError } from "@isthmus/core";
import { declaredSite } from "../cluster/deployed.ts";
import { MissingError, say, UsageError } from "../command-line.ts";
import { ClusterApi } from "../destroy/cluster-api.ts";
import { parseCheckpoint, type Checkpoint } from "../pulumi/checkpoint.ts";
import { pulumi } from "../pulumi/cli.ts";
import { requireStack, type StackAt } from "../pulumi/stacks.ts";
import { kubeconfigIn } from "../recover/cluster.ts";
import type { LiveApplication } from "./objects.ts";
import { resticOf } from "./stored.ts";

/** Works with a site's Kubernetes API; a failed request becomes a message. */
export async function withCluster<T>(
  at: StackAt,
  work: (api: ClusterApi, state: Checkpoint) => Promise<T>,
): Promise<T> {
  await requireStack(at);
  // From the state: a first `up` that timed out while an application was restoring has left no outputs.
  const state = parseCheckpoint(
    await pulumi(at.config, ["stack", "export", "--show-secrets", "--stack", at.site]),
    at.site,
  );
  const kubeconfig = kubeconfigIn(state);
  if (kubeconfig === undefined)
    throw new MissingError(`${at.site} has no cluster yet. Run: pulumi up --stack ${at.site}`);
  const api = new ClusterApi(kubeconfig);
  try {
    return await work(api, state);
  } catch (error) {
    if (error instanceof UserError || error instanceof TypeError || !(error instanceof Error)) throw error;
    throw new MissingError(`A request to the cluster of ${at.site} at ${api.server} failed: ${error.message}`);
  }
}

/** The same for an application that restic backs up. */
export async function withApplication<T>(
  at: StackAt,
  instance: string,
  work: (app: LiveApplication) => Promise<T>,
): Promise<T> {
  const site = declaredSite(at);
  const known = site.services.filter((plan) => resticOf(plan, site) !== undefined);
  const namespace = known.find((plan) => plan.instance === instance)?.namespace;
  if (namespace === undefined) {
    const others = known.map((plan) => plan.instance).join(", ") || "none";
    throw new UsageError(
      `${at.site} has no application "${instance}" with backup.restic; it has: ${others}. For other backups, see docs/guide/restore.md.`,
    );
  }
  return withCluster(at, (api) => work({ api, site: at.site, instance, namespace, say }));
}
