import { UserError } from "@isthmus/core";
import { clusterUpkeep, kubeconfigEnd, type ClusterUpkeep } from "@isthmus/k3s";
import { overlayMembers, type OverlayMembers } from "@isthmus/overlay";
import { outdatedNotice } from "@isthmus/proxmox";
import * as pulumi from "@pulumi/pulumi";
import { fleetFile, siteFile } from "../config/files.ts";
import { configVariable } from "../config/folder.ts";
import type { FleetPlan, SitePlan } from "../plan/plans.ts";
import { fleetOrRefuse } from "../plan/stack-files.ts";
import { apiOverOverlay } from "./api-over-overlay.ts";
import { guardBeginnings } from "./beginnings.ts";
import { firstStarts } from "./first-starts.ts";
import { refuseForgottenFirewall } from "./forgotten-firewall.ts";
import type { KeptLines } from "./kept-lines.ts";
import { refuseUnknownHosts } from "./known-hosts.ts";
import { guardLeftOut } from "./left-out.ts";
import type { SiteOutputs } from "./outputs.ts";
import { keptLinesSchema } from "./outputs-schema.ts";
import { refuseViolations } from "./policies.ts";
import { checkProxmox, skipVariable, type ProxmoxChecksArgs } from "./proxmox-checks.ts";
import { readOwnResources, readPeers, readStack, remembering, type StackRead } from "./peers.ts";
import { askServers, consentVariable, guardReplacements } from "./replacements.ts";
import { isAsWritten } from "./same-settings.ts";
import { buildSite } from "./site.ts";
import { mirrorFrom, stackFolder } from "./stack-folder.ts";
import { stackSecrets, type SecretByName } from "./stack-secrets.ts";

/** The program under the engine: this stack's site, from the stack files beside Pulumi.yaml. */
export async function fleetProgram(): Promise<SiteOutputs> {
  return userErrorsWithoutStack(async () => {
    const folder = stackFolder(pulumi.runtime.getRootDirectory() || process.cwd(), process.env[configVariable]);
    const fleet = fleetOrRefuse(folder);
    const plan = siteOfStack(fleet, pulumi.getStack());
    refuseOtherSources(fleet, plan);
    const advice = refuseViolations(fleet, plan);
    if (advice !== undefined) void pulumi.log.warn(advice);
    refuseMissingSecrets(plan);
    if (!pulumi.runtime.isDryRun()) refuseUnknownHosts(plan);
    const secret = await stackSecrets(plan, fleet.model.sources);
    const read = remembering(readStack);
    const own = await read(plan.facts.name);
    refuseForgottenFirewall(plan, own);
    let resources: ReturnType<typeof readOwnResources> | undefined;
    const readResources = () => (resources ??= readOwnResources());
    await guardReplacements({
      plan,
      own,
      readResources,
      isPreview: pulumi.runtime.isDryRun(),
      consented: (process.env[consentVariable] ?? "").split(",").map((name) => name.trim()),
      ask: askServers,
    });
    const imports = await askProxmox(plan, { own, readResources }, secret);
    const started = firstStarts(plan, own);
    const outdated = plan.machines.virtual && outdatedNotice(plan.machines.virtual, started);
    if (outdated !== undefined) void pulumi.log.info(outdated);
    const kept = { keysBefore: linesIn(own, "unsealKeys"), archivesBefore: linesIn(own, "databaseArchives") };
    const notices = await guardBeginnings({ plan, archives: kept.archivesBefore, readResources });
    for (const notice of notices) void pulumi.log.warn(notice);
    const peers = await readPeers(
      plan.facts.name,
      plan.facts.peers.map((peer) => peer.name),
      read,
    );
    for (const peer of peers)
      if (peer.why !== undefined) void pulumi.log.info(`${peer.site}: ${peer.status}, ${peer.why}`);
    await guardLeftOut({ plan, peers, readResources });
    const chartMirror = mirrorFrom(fleet.model.fleet.chartMirror, folder);
    const apiAt = await apiOverOverlay(plan);
    return buildSite({
      plan,
      secret,
      peers,
      chartMirror,
      apiAt,
      imports,
      started,
      before: upkeepIn(own),
      membersBefore: membersIn(own),
      ...kept,
    });
  });
}

/** A preview asks nobody: it also runs where the sites cannot be reached. Returns the VMs to import. */
async function askProxmox(
  { machines }: SitePlan,
  state: Pick<ProxmoxChecksArgs, "own" | "readResources">,
  secret: SecretByName,
): Promise<Readonly<Record<string, string>>> {
  if (machines.virtual === undefined || pulumi.runtime.isDryRun() || process.env[skipVariable] === "1") return {};
  const reveal = (name: string) => new Promise<string>((resolve) => secret(name).apply(resolve));
  const { warnings, imports } = await checkProxmox({ plan: machines.virtual, ...state, reveal });
  for (const warning of warnings) void pulumi.log.warn(warning);
  for (const [name, id] of Object.entries(imports))
    void pulumi.log.info(`${name}: an earlier run left VM ${id} behind; it is imported and finished`);
  return imports;
}

/** Where it cannot be read, things are looked at once more than they need be. */
function upkeepIn(own: StackRead): ClusterUpkeep | undefined {
  if (!("outputs" in own)) return undefined;
  const { clusterUpkeep: kept, kubeconfig } = own.outputs;
  const read = clusterUpkeep.safeParse(kept);
  if (read.success) return read.data;
  // What a former release wrote.
  return typeof kubeconfig === "string"
    ? { kubeconfig: { asked: 1, ends: kubeconfigEnd(kubeconfig) }, stores: {} }
    : undefined;
}

/** Where they cannot be read, each machine is asked once more. */
function membersIn(own: StackRead): OverlayMembers | undefined {
  return "outputs" in own ? overlayMembers.safeParse(own.outputs["overlayMembers"]).data : undefined;
}

/** Going on without them would forget them. */
function linesIn(own: StackRead, output: "unsealKeys" | "databaseArchives"): KeptLines {
  if ("missing" in own) return {};
  if ("error" in own) throw new UserError(`This stack's own outputs cannot be read: ${own.error}`);
  return keptLinesSchema.parse(own.outputs[output] ?? {});
}

function siteOfStack(fleet: FleetPlan, stack: string): SitePlan {
  const plan = fleet.sites.find((site) => site.facts.name === stack);
  if (plan !== undefined) return plan;
  const names = fleet.sites.map((site) => site.facts.name).join(", ");
  throw new UserError(
    `There is no site "${stack}" in ${fleetFile}. Select one of its sites: pulumi stack select NAME (${names}).`,
  );
}

/** Topology that comes from anywhere but the files would be checked against nothing, and unknown to the other site. */
function refuseOtherSources({ model }: FleetPlan, plan: SitePlan): void {
  const config = new pulumi.Config("isthmus");
  const sources: readonly (readonly [string, string, readonly string[]])[] = [
    ["fleet", fleetFile, ["config", "isthmus:fleet", "value"]],
    ["site", siteFile(plan.facts.name), ["config", "isthmus:site"]],
  ];
  for (const [key, file, path] of sources) {
    const given = config.getObject<unknown>(key);
    if (given !== undefined && !isAsWritten(given, model.sources.raw(file, path))) {
      throw new UserError(
        `isthmus:${key} differs from what ${file} says: it comes from an ESC environment or from another file. ` +
          `Write it into ${file}: both sites are checked against the files.`,
      );
    }
  }
}

/** A preview goes without secrets; an update that lacks one would stop midway. */
function refuseMissingSecrets(plan: SitePlan): void {
  const missing = plan.secrets.filter((secret) => !secret.present);
  if (missing.length === 0) return;
  const lines = missing.map(
    ({ name, for: use }) => `  pulumi config set --path --secret 'isthmus:secrets.${name}'    # ${use}`,
  );
  const file = plan.site.secretsFile;
  const orThere = file === undefined ? "" : `\nOr write them into ${file}: sops edit ${file}`;
  const message = `Secrets of ${plan.facts.name} are not set:\n${lines.join("\n")}${orThere}`;
  if (!pulumi.runtime.isDryRun()) throw new UserError(message);
  void pulumi.log.warn(message);
}

/** Pulumi prints an error's stack; a user's mistake has none that helps. */
async function userErrorsWithoutStack<T>(run: () => Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    throw new pulumi.RunError(error.message);
  }
}
