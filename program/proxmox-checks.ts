import { createRequire } from "node:module";
import { UserError } from "@isthmus/core";
import { clustersOf, replacementsOf, type BuiltVm, type ProxmoxCluster, type VmsPlan } from "@isthmus/proxmox";
import type * as client from "@isthmus/proxmox/client";
import type { StackRead } from "./peers.ts";
import { builtVms } from "./replacements.ts";

/** Set to 1, `up` does not ask Proxmox first. */
export const skipVariable = "ISTHMUS_SKIP_DOCTOR";

/** A run that creates no VM does not need Proxmox, and hardly waits for it. */
const glanceMs = 5_000;

export interface ProxmoxChecksArgs {
  readonly plan: VmsPlan;
  /** This stack's own outputs, of its last successful run. */
  readonly own: StackRead;
  /** The value of a secret. */
  readonly reveal: (name: string) => Promise<string>;
}

/**
 * The part of `doctor` that an `up` must not go without: all of its questions to a Proxmox that is to create a VM, as the provider
 * would fail midway, and otherwise only whether a VM went back in time. Returns warnings.
 * @throws {UserError} with all findings.
 */
export async function checkProxmox({ plan, own, reveal }: ProxmoxChecksArgs): Promise<readonly string[]> {
  // Not by `import()`: the program itself is required (decision 0009).
  const { ProxmoxApi, examine, restoredVms } = createRequire(import.meta.url)(
    "@isthmus/proxmox/client",
  ) as typeof client;
  const built = builtIn(own);
  const replaced = replacementsOf(plan, built).map(({ name }) => name);
  // What is wrong with an existing VM, such as a backup's lock, is no reason not to create another, or to rebuild it.
  const existing = plan.vms.filter(({ name, vmId }) => built.get(name)?.vmId === vmId).map(({ name }) => name);
  const warnings: string[] = [];
  const ask = async (cluster: ProxmoxCluster) => {
    const creates = cluster.vms.some(({ name }) => !built.has(name) || replaced.includes(name));
    const api = new ProxmoxApi(cluster.api, await reveal(cluster.api.token.secret), creates ? undefined : glanceMs);
    const found = creates ? (await examine({ plan, cluster, api })).filter(({ what }) => !existing.includes(what)) : [];
    // Restored VMs are rebuilt one a run: the second must not keep the first from it.
    if (found.length > 0 || replaced.length > 0) return found;
    return restoredVms({ plan, cluster, api }).catch((error: unknown) => {
      if (!(error instanceof UserError)) throw error;
      warnings.push(`Proxmox was not asked whether a VM was restored or rolled back: ${error.message}`);
      return [];
    });
  };
  const findings = await Promise.all(clustersOf(plan).map(ask)).catch((error: unknown) => {
    throw error instanceof UserError ? refusal([error.message]) : error;
  });
  if (findings.flat().length === 0) return warnings;
  throw refusal(findings.flat().map(({ what, problem, fix }) => `${what}: ${problem}\n    ${fix}`));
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
