/** The fixture proxmox-cluster, which uses everything that Proxmox can be asked for. */
import assert from "node:assert/strict";
import { clustersOf, type VmsPlan } from "@isthmus/proxmox";
import { ProxmoxApi, type Connected } from "@isthmus/proxmox/client";
import { fleetWith } from "../fleets/edited.ts";
import type { FakeProxmox } from "./server.ts";

/** Its plan, with texts of its stack file replaced. */
export function rackPlan(replaced: Readonly<Record<string, string>> = {}): VmsPlan {
  const edits = Object.entries(replaced).map(([replace, text]) => ({ file: "Pulumi.rack.yaml", replace, with: text }));
  return fleetWith("proxmox-cluster", edits).sites[0]?.machines.virtual ?? assert.fail("no VMs");
}

export function connectedTo({ settings, world }: FakeProxmox, plan: VmsPlan): Connected {
  return {
    plan,
    cluster: clustersOf(plan)[0] ?? assert.fail("no cluster"),
    api: new ProxmoxApi(settings, world.token),
  };
}
