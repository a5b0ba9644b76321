import { createRequire } from "node:module";
import { UserError } from "@isthmus/core";
import { clustersOf, replacementsOf, type BuiltVm, type ProxmoxCluster, type VmsPlan } from "@isthmus/proxmox";
import type * as client from "@isthmus/proxmox/client";
import type { ResourceOutputs, StackRead } from "./peers.ts";
import { builtVms, recordedOf } from "./replacements.ts";

/** Set to 1, `up` does not ask Proxmox first. */
export const skipVariable = "ISTHMUS_SKIP_DOCTOR";

/** A run that creates no VM does not need Proxmox, and hardly waits for it. */
const glanceMs = 5_000;

export interface ProxmoxChecksArgs {
  readonly plan: VmsPlan;
  /** This stack's own outputs, of its last successful run. */
  readonly own: StackRead;
  /** The state of its resources. Read only where Proxmox has a VM that is to be created. */
  readonly readResources: () => Promise<ResourceOutputs>;
  /** The value of a secret. */
  readonly reveal: (name: string) => Promise<string>;
}

export interface ProxmoxChecked extends Pick<client.LeftBehind, "imports"> {
  readonly warnings: readonly string[];
}

type Answer = Partial<ProxmoxChecked & client.LeftBehind>;

/**
 * The part of `doctor` that an `up` must not go without: all of its questions to a Proxmox that is to create a VM, as the provider
 * would fail midway, and otherwise only whether a VM went back in time.
 * @throws {UserError} with all findings.
 */
export async function checkProxmox(args: ProxmoxChecksArgs): Promise<ProxmoxChecked> {
  const answers = await Promise.all(clustersOf(args.plan).map((one) => ask(one, args))).catch((error: unknown) => {
    throw error instanceof UserError ? refusal([error.message]) : error;
  });
  const findings = answers.flatMap((one) => one.findings ?? []);
  if (findings.length > 0) throw refusal(findings.map(({ what, problem, fix }) => `${what}: ${problem}\n    ${fix}`));
  return {
    warnings: answers.flatMap((one) => one.warnings ?? []),
    imports: Object.fromEntries(answers.flatMap((one) => Object.entries(one.imports ?? {}))),
  };
}

async function ask(cluster: ProxmoxCluster, { plan, own, readResources, reveal }: ProxmoxChecksArgs): Promise<Answer> {
  // Not by `import()`: the program itself is required (decision 0009).
  const { ProxmoxApi, examine, leftBehind, restoredVms } = createRequire(import.meta.url)(
    "@isthmus/proxmox/client",
  ) as typeof client;
  const built = builtIn(own);
  const replaced = replacementsOf(plan, built).map(({ name }) => name);
  const created = cluster.vms.map(({ name }) => name).filter((name) => !built.has(name) || replaced.includes(name));
  const token = await reveal(cluster.api.token.secret);
  const proxmox = { plan, cluster, api: new ProxmoxApi(cluster.api, token, created.length > 0 ? undefined : glanceMs) };
  let left: Answer = {};
  if (created.length > 0) {
    // What is wrong with an existing VM, such as a backup's lock, is no reason not to create another, or to rebuild it.
    const existing = plan.vms.filter(({ name, vmId }) => built.get(name)?.vmId === vmId).map(({ name }) => name);
    const findings = (await examine(proxmox)).filter(({ what }) => !existing.includes(what));
    if (findings.length > 0) return { findings };
    left = await leftBehind(proxmox, created, async (name) => recordedOf(name, await readResources()));
  }
  // Restored VMs are rebuilt one a run: the second must not keep the first from it.
  if (replaced.length > 0) return left;
  try {
    return { ...left, findings: [...(left.findings ?? []), ...(await restoredVms(proxmox))] };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { ...left, warnings: [`Proxmox was not asked whether a VM was restored or rolled back: ${error.message}`] };
  }
}

const builtIn = (own: StackRead): ReadonlyMap<string, BuiltVm> =>
  new Map(Object.entries(builtVms.safeParse("outputs" in own ? own.outputs["vms"] : undefined).data ?? {}));

const refusal = (lines: readonly string[]): UserError =>
  new UserError(
    [
      "Nothing was changed, because of what Proxmox says:",
      ...lines.map((line) => `  ${line}`),
      `To go on regardless: ${skipVariable}=1 pulumi up`,
    ].join("\n"),
  );
