import { plannedNodes, type RebootPolicy, type UpdateRequest } from "@isthmus/k3s";
import type { VmsPlan } from "@isthmus/proxmox";
import { remoteVms } from "@isthmus/proxmox/client";
import { declaredSite, deployedCluster } from "../../lib/cluster/deployed.ts";
import { checkNodes, onlyIfAny } from "../../lib/cluster/node-options.ts";
import { describeOsUpdate, lookForOsUpdates, updateOs } from "../../lib/cluster/update-os.ts";
import { connect } from "../../lib/proxmox/connect.ts";
import { removeLeftSnapshots, withSnapshots, type Snapshotting } from "../../lib/proxmox/update-snapshots.ts";
import type { StackAt } from "../../lib/pulumi/stacks.ts";
import { exitCode, say, type ExitCode } from "../../lib/command-line.ts";

interface Options extends StackAt {
  readonly only: readonly string[];
  readonly reboot: RebootPolicy;
  readonly since: Date | undefined;
  readonly wait: number;
  readonly dryRun: boolean;
}

export async function update(options: Options): Promise<ExitCode> {
  const declared = declaredSite(options);
  const cluster = await deployedCluster(options, declared);
  checkNodes(
    options.only,
    plannedNodes(cluster.plan).map(({ node }) => node.name),
  );
  const began = options.since ?? new Date();
  const request: UpdateRequest = {
    reboot: options.reboot,
    since: began.getTime() / 1000,
    only: onlyIfAny(options.only),
  };
  const looked = await lookForOsUpdates(cluster);
  say(describeOsUpdate(cluster, looked, request));
  if (options.dryRun) return exitCode.fine;
  if (options.reboot === "always") say(`If this is interrupted, continue with: --since ${began.toISOString()}`);
  const snapshots = await snapshotting(options, declared.machines.virtual);
  await removeLeftSnapshots(looked, snapshots);
  await updateOs(cluster, {
    looked,
    request,
    manner: { say, rebootSeconds: options.wait, around: withSnapshots(snapshots) },
  });
  say("All these hosts are up to date and in service.");
  return exitCode.fine;
}

/** Proxmox is asked only if the site wants snapshots. */
async function snapshotting(options: Options, plan: VmsPlan | undefined): Promise<Snapshotting> {
  const connected = plan?.snapshotBeforeUpdate === true ? await connect(options, plan) : [];
  return { vms: remoteVms(connected, { seconds: options.wait }), neverRestored: plan?.neverRestored ?? {}, say };
}
