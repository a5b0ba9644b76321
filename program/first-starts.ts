import { firstStartOf, replacementsOf, type FirstStart } from "@isthmus/proxmox";
import { z } from "zod";
import type { SitePlan } from "../plan/plans.ts";
import type { StackRead } from "./peers.ts";
import { builtVms } from "./replacements.ts";

const remembered = z.record(z.string(), z.object({ image: z.string(), cloudInit: z.string() }));

/**
 * What each VM will have started from after this run, by the machine's name. A VM that is new or rebuilt takes what is declared now,
 * and so is one assumed to have that a release without this record built.
 */
export function firstStarts({ machines: { virtual } }: SitePlan, own: StackRead): ReadonlyMap<string, FirstStart> {
  if (virtual === undefined) return new Map();
  const outputs = "outputs" in own ? own.outputs : {};
  const before = new Map(Object.entries(remembered.safeParse(outputs["firstStarts"]).data ?? {}));
  const built = new Map(Object.entries(builtVms.safeParse(outputs["vms"]).data ?? {}));
  for (const { name } of replacementsOf(virtual, built)) before.delete(name);
  return new Map(virtual.vms.map((vm) => [vm.name, before.get(vm.name) ?? firstStartOf(virtual, vm)]));
}
