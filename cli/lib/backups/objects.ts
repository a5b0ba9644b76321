import { z } from "zod";
import type { ClusterApi } from "../destroy/cluster-api.ts";

/** A backed-up application in a running cluster. */
export interface LiveApplication {
  readonly api: ClusterApi;
  readonly site: string;
  readonly instance: string;
  readonly namespace: string;
  readonly say: (text: string) => void;
}

const metadata = z.object({
  name: z.string(),
  namespace: z.string(),
  uid: z.string(),
  creationTimestamp: z.string(),
  ownerReferences: z.array(z.object({ uid: z.string(), name: z.string() })).default([]),
});
const variable = z.looseObject({
  name: z.string(),
  valueFrom: z.looseObject({ configMapKeyRef: z.looseObject({ name: z.string() }).optional() }).optional(),
});
const containers = z.array(z.looseObject({ env: z.array(variable).default([]) })).default([]);
const podSpec = z.looseObject({ initContainers: containers, containers });
const conditions = z
  .array(z.object({ type: z.string(), status: z.string(), message: z.string().optional() }))
  .default([]);
const said = z.object({ reason: z.string().optional(), message: z.string().optional() });
const state = z.object({ waiting: said.optional(), terminated: said.extend({ exitCode: z.number() }).optional() });
const statuses = z.array(z.object({ name: z.string(), state })).default([]);

const shapes = {
  cronjobs: z.object({
    metadata,
    spec: z.object({ jobTemplate: z.object({ spec: z.looseObject({ template: z.looseObject({ spec: podSpec }) }) }) }),
    status: z.object({ lastSuccessfulTime: z.string().optional() }).default({}),
  }),
  jobs: z.object({ metadata, status: z.object({ conditions }) }),
  pods: z.object({
    metadata,
    spec: podSpec,
    status: said.extend({
      phase: z.string(),
      conditions,
      initContainerStatuses: statuses,
      containerStatuses: statuses,
    }),
  }),
  persistentvolumeclaims: z.object({ metadata, spec: z.object({ storageClassName: z.string().optional() }) }),
};

type Kind = keyof typeof shapes;
export type Listed<Of extends Kind> = z.output<(typeof shapes)[Of]>;
export type Scope = Pick<LiveApplication, "api" | "namespace">;

export const pathOf = ({ namespace }: Scope, kind: Kind | "configmaps"): string =>
  `${kind.endsWith("jobs") ? "/apis/batch/v1" : "/api/v1"}/namespaces/${namespace}/${kind}`;

/** The objects of a kind in a namespace, oldest first. */
export async function list<Of extends Kind>(scope: Scope, kind: Of): Promise<readonly Listed<Of>[]> {
  const { items } = z.object({ items: z.array(z.unknown()) }).parse(await scope.api.get(pathOf(scope, kind)));
  return items
    .map((item) => shapes[kind].parse(item))
    .toSorted((one, other) =>
      one.metadata.creationTimestamp.localeCompare(other.metadata.creationTimestamp),
    ) as Listed<Of>[];
}

export const ownedBy =
  (...owners: readonly string[]) =>
  (object: { readonly metadata: z.output<typeof metadata> }): boolean =>
    object.metadata.ownerReferences.some(({ name }) => owners.includes(name));

/** Undefined while the job runs. */
export const endOf = ({ status }: Listed<"jobs">) =>
  status.conditions.find((one) => ["Complete", "Failed"].includes(one.type) && one.status === "True");

const report = z.object({ snapshot: z.string(), time: z.string(), bytes: z.number().nullable() });
/** What the scripts say about a snapshot in their termination message. */
export type Report = z.output<typeof report>;

/** What a job's last pod reported, and why it failed or waits. */
export function outcomeOf(job: Listed<"jobs">, pods: readonly Listed<"pods">[]) {
  const status = pods.findLast(ownedBy(job.metadata.name))?.status;
  const states = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].map(
    (one) => one.state,
  );
  const ended = states.flatMap(({ terminated }) => terminated ?? []);
  const failed = ended.find(({ exitCode }) => exitCode !== 0);
  const reported = ended.find(({ exitCode, message }) => exitCode === 0 && message?.startsWith('{"snapshot"'))?.message;
  const reasons = [
    status?.message,
    failed?.reason === "OOMKilled" ? "It ran out of memory: raise backup.restic.memory." : failed?.message?.trim(),
    ...states.map(({ waiting }) => waiting?.message),
    status?.conditions.find(({ type }) => type === "PodScheduled")?.message,
    endOf(job)?.message,
  ];
  return {
    report: reported === undefined ? undefined : report.parse(JSON.parse(reported)),
    reason: reasons.find(Boolean),
  };
}
