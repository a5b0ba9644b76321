import { setFlagsFromString } from "node:v8";

/**
 * Lets only the hottest code be optimised. A preview calls thousands of functions just often enough for V8 to compile them again,
 * and has ended before that pays: a third of its processor time. The flag is that of V8 11, which Node.js 20 has.
 */
export function optimiseLater(): void {
  if (process.versions.v8.startsWith("11.")) setFlagsFromString("--interrupt-budget=1000000");
}
