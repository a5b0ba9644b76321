export {
  boardNames,
  boards,
  missingSizes,
  sizesOf,
  type Board,
  type MachineSizes,
  type StatedSizes,
} from "./boards.ts";
export { planMachine, type KnownMachine, type MachineNode } from "./plan.ts";
export { planHost, prepareParameters, type HostPlan } from "./host-plan.ts";
export { hostSchema, jumpHostSchema, linuxUser } from "./schema.ts";
export { hostScripts } from "./scripts.ts";
export { mountShape, prepareSettings } from "./settings.ts";
export { heartbeatUrl, planWitness, witnessPort, type WitnessPlan } from "./witness/plan.ts";
export { witnessSchema } from "./witness/schema.ts";
export { witnessParameters } from "./witness/units.ts";
export { aptProxyFile } from "./proxy.ts";
export { planVmPreparation, vmParameters, type VmPreparation } from "./vm-plan.ts";
