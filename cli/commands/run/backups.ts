import type { VmsPlan } from "@isthmus/proxmox";
import { fleetOrRefuse } from "../../../plan/stack-files.ts";
import { keysOf, lookUpKey, type KeyInState } from "../../lib/backups/keys.ts";
import { observe, type Observed } from "../../lib/backups/observed.ts";
import { withApplication, withCluster } from "../../lib/backups/reach.ts";
import { describeBackups, describeKey, problemsOf } from "../../lib/backups/report.ts";
import { runJob } from "../../lib/backups/run-job.ts";
import { storedAt, type Stored } from "../../lib/backups/stored.ts";
import { backupsOfVm, storedInVms } from "../../lib/backups/vms.ts";
import { declaredSite } from "../../lib/cluster/deployed.ts";
import { exitCode, say, UsageError, type ExitCode } from "../../lib/command-line.ts";
import { connect } from "../../lib/proxmox/connect.ts";
import type { StackAt } from "../../lib/pulumi/stacks.ts";
import { styleOf } from "../../lib/terminal/style.ts";

type Options = StackAt & { readonly application: string | undefined } & Readonly<
    Record<"planned" | "json" | "now" | "accept" | "test", boolean>
  >;

export async function backups(options: Options): Promise<ExitCode> {
  const { site, application, now, accept, test } = options;
  if (accept && !now) throw new UsageError("--accept only goes with --now.");
  if (!now && !test) return tell(options);
  if (application === undefined) throw new UsageError(`--now and --test need an application: ${site}/NAME.`);
  await withApplication(options, application, async (app) => {
    if (now)
      say(`Backed up as snapshot ${(await runJob(app, "backup", accept ? { ACCEPT: "yes" } : {}))?.snapshot ?? "?"}.`);
    if (test) say(`Snapshot ${(await runJob(app, "test"))?.snapshot ?? "?"} passed the restore test.`);
  });
  return exitCode.fine;
}

async function tell(options: Options): Promise<ExitCode> {
  const { site, application, planned, json } = options;
  const fleet = fleetOrRefuse(options.config);
  const declared = declaredSite(options, fleet);
  const isWanted = ({ service }: { readonly service: string }) => service === (application ?? service);
  const inCluster = {
    stored: storedAt(declared).filter(isWanted),
    keys: keysOf(declared, fleet.model.fleet.state).filter(isWanted),
  };
  const vms = storedInVms(declared.machines.virtual).filter(isWanted);
  const asksCluster = inCluster.stored.length + inCluster.keys.length > 0;
  if (!asksCluster && vms.length === 0)
    throw new UsageError(`${site} has no service "${application ?? ""}" that is known to store data.`);
  const { keys, stored: ofCluster } = planned || !asksCluster ? inCluster : await askCluster(options, inCluster);
  const found = [...ofCluster, ...(planned ? vms : await askProxmox(options, declared.machines.virtual, vms))];
  const now = new Date();
  const stored = found.map((one) => ({ ...one, problems: problemsOf(one, now) }));
  const unknown = declared.services
    .filter(({ footprint }) => application === undefined && footprint.notStated !== undefined)
    .map(({ instance }) => instance);
  if (json) say(JSON.stringify({ site, stored, keys, unknown }, undefined, 2));
  else {
    const style = styleOf(process.stdout, process.env);
    const paragraphs = [describeBackups(found, now, style), ...keys.map((key) => describeKey(key, style))];
    say(paragraphs.filter(Boolean).join("\n\n"));
    if (unknown.length > 0) say(`\nWhat these store is not known: ${unknown.join(", ")}.`);
  }
  const hasProblem = stored.some(({ problems }) => problems.length > 0) || keys.some((key) => key.inState === false);
  return hasProblem ? exitCode.finding : exitCode.fine;
}

const askCluster = (at: StackAt, wanted: { stored: readonly Stored[]; keys: readonly KeyInState[] }) =>
  withCluster(at, async (api, state) => ({
    stored: await observe(api, wanted.stored),
    keys: wanted.keys.map((key) => lookUpKey(key, state)),
  }));

async function askProxmox(
  at: StackAt,
  plan: VmsPlan | undefined,
  vms: readonly Stored[],
): Promise<readonly Observed[]> {
  if (plan?.backup === undefined || vms.length === 0) return vms;
  const connected = await connect(at, plan);
  return Promise.all(
    vms.map(async (one) => ({
      ...one,
      ...(one.witness?.kind === "proxmox" && (await backupsOfVm(connected, one.witness))),
    })),
  );
}
