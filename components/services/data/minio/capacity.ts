import { below, formatMebibytes, keyText, toMebibytes, type Finding, type ServiceContext } from "@isthmus/core";
import { defineRule } from "../rules.ts";
import { erasureSetOf, type MinioArgs } from "./schema.ts";

const tooSmallRule = defineRule({
  id: "object-store-too-small",
  severity: "high",
  summary: "An object store has room for what its buckets are expected to hold, after parity.",
  fix: "Raise its `size`, or lower `expected` of a bucket or the `quota` of a registry's project.",
  docs: "docs/reference/services/minio.md",
});

type Context = ServiceContext<MinioArgs>;

/** In MiB. Buckets that state no size, such as other sites' backups, come on top. */
function budgetOf(context: Context) {
  const { members, drivesPerMember, parity } = erasureSetOf(context);
  const dataDrives = members * drivesPerMember - parity;
  const stated = context
    .claimed("objectStore")
    .flatMap(({ ask: { bucket, expected } }) => (expected ? [[bucket, toMebibytes(expected)] as const] : []));
  // A bucket that several sites share is claimed by each of them: the largest claim counts.
  const sizes = [...new Map(stated.toSorted(([, one], [, other]) => one - other))];
  const total = sizes.reduce((sum, [, size]) => sum + size, 0);
  const capacity = dataDrives * toMebibytes(context.args.size);
  const listed = sizes.map(([bucket, size]) => `${bucket} ${formatMebibytes(size)}`).join(", ");
  const text = `drives of "${context.args.size}" hold ${formatMebibytes(capacity)} after parity, and its buckets expect ${formatMebibytes(total)}: ${listed}`;
  return { dataDrives, total, capacity, text };
}

export function checkCapacity(context: Context): Finding[] {
  const { dataDrives, total, capacity, text } = budgetOf(context);
  if (dataDrives < 1 || total <= capacity) return [];
  const at = below(context.from, "size");
  const fix = `set ${keyText(at)} to \`${Math.ceil(total / dataDrives / 1024)}Gi\`, or lower what they expect`;
  return [{ rule: tooSmallRule.id, at, problem: text, fix }];
}

/** For preview; nothing if no bucket states a size. */
export function describeCapacity(context: Context): string[] {
  const { total, text } = budgetOf(context);
  return total === 0 ? [] : [`${context.instance}: ${text}`];
}
