import { remoteVms } from "@isthmus/proxmox/client";
import { declaredSite, deployedCluster } from "../../lib/cluster/deployed.ts";
import { checkNodes } from "../../lib/cluster/node-options.ts";
import { exitCode, say, type ExitCode } from "../../lib/command-line.ts";
import { UsageError } from "../../lib/exit.ts";
import { connect } from "../../lib/proxmox/connect.ts";
import { pendingChanges, powerCycle } from "../../lib/proxmox/power-cycle.ts";
import type { StackAt } from "../../lib/pulumi/stacks.ts";

interface Options extends StackAt {
  readonly only: readonly string[];
  readonly wait: number;
  readonly dryRun: boolean;
}

export async function cycle({ only, wait, dryRun, ...at }: Options): Promise<ExitCode> {
  const declared = declaredSite(at);
  const plan = declared.machines.virtual;
  if (plan === undefined) throw new UsageError(`${at.site} has no VMs.`);
  checkNodes(
    only,
    plan.vms.map(({ name }) => name),
  );
  const all = remoteVms(await connect(at, plan), { seconds: wait });
  const vms = new Map([...all].filter(([name]) => only.length === 0 || only.includes(name)));
  for (const [name, keys] of await pendingChanges(vms)) say(`${name}: ${keys.join(", ") || "nothing"} pending`);
  if (dryRun) return exitCode.fine;
  await powerCycle(await deployedCluster(at, declared), vms, { say, rebootSeconds: wait });
  say("None of these VMs waits for a power cycle.");
  return exitCode.fine;
}
