export { Machine, type MachineArgs } from "./machine.ts";
export { Preparation, type PreparationArgs } from "./preparation.ts";
export { Witness, type WitnessArgs } from "./witness/witness.ts";
