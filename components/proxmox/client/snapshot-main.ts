// Started by the resources of ../upgrade-snapshot.ts on the operator's computer.
import { randomUUID } from "node:crypto";
import { text } from "node:stream/consumers";
import type { ApiSettings } from "../schema.ts";
import { ProxmoxApi } from "./api.ts";
import { RemoteVm, type VmName } from "./vm.ts";

/** Standard input, as JSON. */
export interface SnapshotOrder {
  readonly api: ApiSettings;
  readonly token: string;
  readonly vm: VmName;
  readonly description: string;
}

const name = "isthmus-before-upgrade";

async function main(): Promise<void> {
  const { api, token, vm, description } = JSON.parse(await text(process.stdin)) as SnapshotOrder;
  const remote = new RemoteVm(new ProxmoxApi(api, token), vm, { seconds: 900 });
  if (process.argv[2] === "take") await remote.snapshot(name, description);
  else await remote.deleteSnapshot(name);
  process.stdout.write(randomUUID());
}

main().catch((error: unknown) => {
  const because = error instanceof Error ? error.message : String(error);
  process.stderr.write(
    `snapshot ${name}: ${because}\nFix that and run again, or remove \`proxmox.snapshotBeforeUpdate\`.\n`,
  );
  process.exitCode = 1;
});
