/** The fixture proxmox-cluster, which uses everything that Proxmox can be asked for. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { clustersOf, type VmsPlan } from "@isthmus/proxmox";
import { ProxmoxApi } from "../../../cli/lib/proxmox/api.ts";
import type { Connected } from "../../../cli/lib/proxmox/connect.ts";
import { edited, validFleet, writeOut } from "../../../config/cases.ts";
import { fleetOrRefuse } from "../../../plan/stack-files.ts";
import type { FakeProxmox } from "./server.ts";

/** Its plan, with texts of its stack file replaced. */
export function rackPlan(replaced: Readonly<Record<string, string>> = {}): VmsPlan {
  const edits = Object.entries(replaced).map(([replace, text]) => ({ file: "Pulumi.rack.yaml", replace, with: text }));
  const folder = mkdtempSync(join(tmpdir(), "isthmus-rack-"));
  try {
    writeOut({ files: edited(validFleet("proxmox-cluster"), edits, "rack") }, folder);
    return fleetOrRefuse(folder).sites[0]?.machines.virtual ?? assert.fail("no VMs");
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export function connectedTo({ settings, world }: FakeProxmox, plan: VmsPlan): Connected {
  return {
    plan,
    cluster: clustersOf(plan)[0] ?? assert.fail("no cluster"),
    api: new ProxmoxApi(settings, world.token),
  };
}
