import { toMebibytes, type Bytes } from "@isthmus/core";
import type { Context } from "./schema.ts";

/** For the claim of its bucket: the quotas of its projects together, if any has one. */
export function expectedOf({ projects }: Context["args"]): { readonly expected?: Bytes } {
  const total = Object.values(projects).reduce((sum, { quota }) => sum + (quota ? toMebibytes(quota) : 0), 0);
  return total === 0 ? {} : { expected: `${Math.ceil(total)}Mi` };
}
