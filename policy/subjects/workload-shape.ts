import { allArchitectures, capabilityNames, shapes, type Backup, type SourcePath, type Workload } from "@isthmus/core";
import { z } from "zod";

/** What components are given is typed, and still plain data of whoever registers them: it is read before anything is derived from it. */
export const sourceShape = z.string().regex(/#/) as unknown as z.ZodType<SourcePath>;

export const taintShape = z.object({
  key: z.string(),
  value: z.string().optional(),
  effect: z.enum(["NoSchedule", "PreferNoSchedule", "NoExecute"]),
});

const capability = z.enum(capabilityNames);
const use = z.object({ capability, to: z.array(z.enum(["start", "read", "write"])) });

const condition = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("any") }),
  z.object({ kind: z.literal("majority"), election: shapes.duration.optional() }),
  z.object({ kind: z.literal("atLeast"), members: z.number(), timeout: shapes.duration.optional() }),
  z.object({ kind: z.literal("all") }),
  z.object({ kind: z.literal("primary"), failover: z.union([z.literal("person"), shapes.duration]) }),
  z.object({ kind: z.literal("nothing") }),
]);

const label = z.object({ key: z.string(), values: z.array(z.string()), from: sourceShape.optional() });

const runsOn = z.object({
  required: z.array(label),
  preferred: z.array(label),
  tolerations: z.array(taintShape),
  spread: z.array(z.object({ over: z.enum(["node", "host", "site"]), required: z.boolean() })),
});

/** What a backup says is judged by rules of its own: here anything passes that is one. */
export const backupShape = z.union([
  z.object({ none: z.string() }),
  z.looseObject({ every: shapes.duration }),
]) as unknown as z.ZodType<Backup>;

const store = z.object({
  what: z.string(),
  size: shapes.bytes,
  volumes: z.number().optional(),
  storageClass: z.string().optional(),
  moves: z.enum(["nowhere", "site"]),
  isShared: z.literal(true).optional(),
  freedFromDeadNode: z.boolean(),
  backup: backupShape,
});

/** As much of a workload as decides where it runs, and what it survives. */
export const workloadShape: z.ZodType<Workload> = z.object({
  name: z.string(),
  controller: z.enum(["Deployment", "StatefulSet", "DaemonSet", "operator", "host"]),
  members: z.union([z.object({ perSite: z.record(z.string(), z.number()) }), z.object({ perNode: z.literal(true) })]),
  selector: z.record(z.string(), z.string()),
  requests: z.object({ memory: shapes.bytes, cpu: shapes.cpu }),
  percentOfCores: z.number().optional(),
  limits: z.object({ memory: shapes.bytes }),
  architectures: z.array(z.enum(allArchitectures)),
  uses: z.array(use),
  reads: condition,
  writes: condition,
  restarts: z.discriminatedUnion("by", [
    z.object({ by: z.literal("itself"), within: shapes.duration }),
    z.object({ by: z.literal("person"), steps: z.array(z.string()) }),
  ]),
  runsOn,
  stores: store.optional(),
  storesAlso: z.array(store).optional(),
  reaches: z.array(z.never()).catch([]),
  undoneOffline: z.array(z.string()).optional(),
});
