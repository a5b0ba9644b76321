/** Backup jobs, HA and firewalls of VMs. Sources: PVE/API2/HA of pve-ha-manager, `destroy_vm` of qemu-server, the provider's `RulesCreate`. */
import { Refusal, type Call, type ExistingCall, type ResourceRules } from "../contract.ts";
import { text, thing, type ThingRules } from "../things.ts";
import { at } from "../values.ts";

type Place = Pick<Call, "world">;

const keyOf = ({ world }: Place, kind: string, id: string) => ["proxmoxve", text(world.config, "endpoint"), kind, id];

function demand(call: Place, kind: string, id: string): void {
  if (call.world.store.get(keyOf(call, kind, id)) === undefined) throw new Refusal(`there is no ${kind} ${id}`);
}

const namedBy = (input: string, kind: string, rules: Partial<ThingRules>): ResourceRules =>
  thing({
    required: [input],
    replaceOn: [],
    key: (call) => keyOf(call, kind, text(call.inputs, input)),
    id: (call) => text(call.inputs, input),
    taken: (call) => `${kind} ${text(call.inputs, input)} is already defined`,
    importKey: (id, call) => keyOf(call, kind, id.replace(/.*\//, "")),
    ...rules,
  });

export const besideVms: Readonly<Record<string, ResourceRules>> = {
  "proxmoxve:backup/job:Job": namedBy("resourceId", "backup-job", {
    required: ["resourceId", "schedule", "storage"],
    replaceOn: ["resourceId"],
  }),
  "proxmoxve:index/haresource:Haresource": namedBy("resourceId", "ha-resource", {
    before: (call) => {
      demand(call, "vm", text(call.inputs, "resourceId").replace("vm:", ""));
    },
    beforeDelete: (call) => {
      demand(call, "ha-resource", call.id);
    },
  }),
  "proxmoxve:index/harule:Harule": namedBy("rule", "ha-rule", {
    replaceOn: ["rule", "type"],
    before: (call) => {
      for (const id of at(call.inputs, "resources") as readonly string[]) demand(call, "ha-resource", id);
    },
  }),
  "proxmoxve:firewall/rulesLegacy:RulesLegacy": namedBy("vmId", "firewall-rules", {}),
  "proxmoxve:firewall/optionsLegacy:OptionsLegacy": namedBy("vmId", "firewall-options", { taken: "adopt" }),
};

/** What goes with a deleted VM. */
export function purge(call: ExistingCall): void {
  for (const kind of ["firewall-rules", "firewall-options"]) call.world.store.remove(keyOf(call, kind, call.id));
  call.world.store.remove(keyOf(call, "ha-resource", `vm:${call.id}`));
}
