import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { Command } from "@pulumi/command/local/command.js";
import { Provider } from "@pulumi/command/provider.js";
import {
  ComponentResource,
  output,
  secret,
  type ComponentResourceOptions,
  type Input,
  type Resource,
} from "@pulumi/pulumi";
import type { SnapshotOrder } from "./client/snapshot-main.ts";
import { clustersOf } from "./clusters.ts";
import type { VmsPlan } from "./plan-types.ts";
import { useOfSnapshot } from "./restores.ts";

export interface UpgradeSnapshotsArgs {
  readonly plan: VmsPlan;
  /** The version that the VMs are to run. Another one takes new snapshots. */
  readonly version: string;
  readonly secretValue: (name: string) => Input<string>;
}

/** Relative, so that a checkout elsewhere is not a change. */
const program = relative(process.cwd(), fileURLToPath(new URL("./client/snapshot-main.cjs", import.meta.url)));

/** Gives each VM a snapshot for as long as a version is being installed on it (docs/decisions/0051-up-asks-proxmox.md). */
export class UpgradeSnapshots extends ComponentResource {
  readonly #name: string;
  readonly #args: UpgradeSnapshotsArgs;
  readonly #provider: Provider;

  constructor(name: string, args: UpgradeSnapshotsArgs, options?: ComponentResourceOptions) {
    super("isthmus:proxmox:UpgradeSnapshots", name, { version: args.version }, options);
    this.#name = name;
    this.#args = args;
    this.#provider = new Provider(`${name}-commands`, {}, { parent: this });
    this.registerOutputs({});
  }

  /** Registers `install` between the snapshot and its removal; a failure in between leaves the snapshot. A node that is no VM gets none. */
  around<Install extends Resource>(
    node: string,
    after: readonly Resource[],
    install: (after: readonly Resource[]) => Install,
  ): Install {
    const stdin = this.#order(node);
    if (stdin === undefined) return install(after);
    const command = (verb: string, rerunOn: Input<string>, dependsOn: readonly Resource[]) =>
      new Command(
        `${this.#name}-${verb}-${node}`,
        {
          create: `node ${program} ${verb}`,
          stdin,
          environment: { ISTHMUS_RERUN_ON: rerunOn },
          logging: "none",
          addPreviousOutputInEnv: false,
        },
        { parent: this, provider: this.#provider, dependsOn: [...dependsOn] },
      );
    const taken = command("take", this.#args.version, after);
    const installed = install([...after, taken]);
    // Each taking prints another word, so the snapshot also goes when a failed upgrade is taken back.
    command("remove", taken.stdout, [installed]);
    return installed;
  }

  #order(node: string): Input<string> | undefined {
    const { plan, secretValue } = this.#args;
    const [found] = clustersOf(plan).flatMap(({ api, vms }) =>
      vms.filter(({ name }) => name === node).map(({ name, vmId }) => ({ api, vm: { name, vmId } })),
    );
    if (found === undefined) return undefined;
    const description = useOfSnapshot(plan.neverRestored[node]);
    const token = output(secretValue(found.api.token.secret));
    return secret(
      token.apply((value) => JSON.stringify({ ...found, token: value, description } satisfies SnapshotOrder)),
    );
  }
}
