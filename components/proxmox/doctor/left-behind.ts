import type { Connected } from "../client/connected.ts";
import { guestOf, listGuests, settingsOf, type Guest } from "../client/vm.ts";
import type { VmPlan } from "../plan-types.ts";
import { vmDescription } from "../plan.ts";
import type { DoctorFinding } from "./finding.ts";

/** What the stack's state has of a machine. Its cloud-init files are written before its VM is created. */
type Recorded = "nothing" | "files" | "vm";

export interface LeftBehind {
  /** By machine: the id under which the provider imports its VM. */
  readonly imports: Readonly<Record<string, string>>;
  /** VMs that are in the way, and that this stack cannot have made. */
  readonly findings: readonly DoctorFinding[];
}

/** Finds those of `names` that Proxmox has and the state lacks (docs/decisions/0066-vms-left-behind-are-imported.md). Only reads. */
export async function leftBehind(
  proxmox: Connected,
  names: readonly string[],
  recorded: (name: string) => Promise<Recorded>,
): Promise<LeftBehind> {
  const guests = await listGuests(proxmox.api);
  const imports: Record<string, string> = {};
  const findings: DoctorFinding[] = [];
  for (const vm of proxmox.cluster.vms.filter(({ name }) => names.includes(name))) {
    const guest = guestOf(guests, vm);
    if (guest === undefined) continue;
    const known = await recorded(vm.name);
    if (known === "vm") continue;
    const why = known === "files" ? await whyNotOurs(proxmox, vm, guest) : "this stack never began to create it";
    if (why === undefined) imports[vm.name] = `${guest.node}/${vm.vmId}`;
    else
      findings.push({
        what: vm.name,
        problem: `VM ${vm.vmId} has this name already, but ${why}`,
        fix: `if the stack has lost its state, restore that (docs/guide/state.md); otherwise change \`nodes.${vm.name}.vm.id\``,
      });
  }
  return { imports, findings };
}

async function whyNotOurs({ api }: Connected, vm: VmPlan, guest: Guest): Promise<string | undefined> {
  const settings = await settingsOf(api, guest);
  const valueOf = (name: string): string => settings.find(({ key }) => key === name)?.value?.trim() ?? "";
  if (valueOf("description") !== vmDescription) return "its notes are not those that Isthmus writes";
  if (!valueOf("cicustom").split(",").includes(`user=${vm.userDataFile.fileId}`))
    return `it does not start from ${vm.userDataFile.fileId}`;
  return undefined;
}
