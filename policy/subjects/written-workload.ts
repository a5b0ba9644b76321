import {
  amountsOf,
  isUnknown,
  revealed,
  runsOnOf,
  volumesMountedBy,
  type Manifest,
  type Node,
  type Workload,
} from "@isthmus/core";
import { z } from "zod";
import { isRecord, kubernetesKind, type PolicyResource } from "../resource.ts";
import { firstUnknown, pathText } from "../walk.ts";

export const controllers = ["Deployment", "StatefulSet", "DaemonSet"] as const;

/** The controller of an object that keeps pods running; `undefined` for any other object. */
export const controllerOf = (resource: PolicyResource): (typeof controllers)[number] | undefined =>
  controllers.find((kind) => kind === kubernetesKind(resource));

/** What is not of its form counts as not said: an API server refuses it, and no rule has to. */
const listOf = <Item extends z.ZodType>(item: Item) => z.array(item).catch([]);
const texts = z.record(z.string(), z.string()).catch({});
const expressions = listOf(
  z.object({ key: z.string(), operator: z.string(), values: z.array(z.union([z.string(), z.number()])).optional() }),
);
const selector = z.object({ matchLabels: texts.optional(), matchExpressions: expressions.optional() }).catch({});
const nodeTerm = z.object({ matchExpressions: expressions });
const podTerm = z.object({ topologyKey: z.string(), labelSelector: selector });
const amounts = z.record(z.string(), z.union([z.number(), z.string().regex(/^\d+(\.\d+)?([mkMGT]|[KMGT]i)?$/)]));
const container = z.looseObject({
  restartPolicy: z.string().optional().catch(undefined),
  ports: listOf(z.looseObject({})),
  resources: z.object({ requests: amounts.optional().catch({}), limits: amounts.optional().catch({}) }).catch({}),
});

const affinity = z
  .object({
    nodeAffinity: z
      .object({
        requiredDuringSchedulingIgnoredDuringExecution: z.object({ nodeSelectorTerms: listOf(nodeTerm) }).optional(),
        preferredDuringSchedulingIgnoredDuringExecution: listOf(z.object({ preference: nodeTerm })),
      })
      .optional()
      .catch(undefined),
    podAntiAffinity: z
      .object({
        requiredDuringSchedulingIgnoredDuringExecution: listOf(podTerm),
        preferredDuringSchedulingIgnoredDuringExecution: listOf(z.object({ podAffinityTerm: podTerm })),
      })
      .optional()
      .catch(undefined),
  })
  .catch({});

const pod = z.looseObject({
  nodeSelector: texts,
  affinity,
  tolerations: listOf(z.record(z.string(), z.union([z.string(), z.number()]))),
  topologySpreadConstraints: listOf(z.looseObject({ topologyKey: z.string(), labelSelector: selector })),
  containers: listOf(container),
  initContainers: listOf(container),
  volumes: listOf(z.looseObject({ name: z.string() })),
});

const manifest = z.looseObject({
  metadata: z.looseObject({ name: z.string() }).catch({ name: "" }),
  spec: z.looseObject({
    replicas: z.number().optional().catch(undefined),
    selector,
    template: z.object({ metadata: z.object({ labels: texts }).catch({ labels: {} }), spec: pod }),
  }),
});

/** Claims, and volumes that they name. */
const volume = z.looseObject({
  apiVersion: z.string(),
  kind: z.string(),
  metadata: z.looseObject({ name: z.string() }),
  spec: z
    .object({
      volumeName: z.string().optional(),
      nodeAffinity: z.object({ required: z.object({ nodeSelectorTerms: listOf(nodeTerm) }) }).optional(),
    })
    .catch({}),
});

/** What is around an object. Without nodes, only what it says by itself is known. */
export interface Surroundings {
  readonly site: string;
  readonly nodes: readonly Node[];
  /** Claims and volumes of the stack. */
  readonly volumes: readonly PolicyResource[];
}

/** Parts of an object's specification that decide where its pods run, and what they keep there. */
const deciding = [
  ["replicas"],
  ["selector"],
  ["strategy"],
  ["volumeClaimTemplates"],
  ["template", "metadata", "labels"],
  ...["nodeSelector", "affinity", "tolerations", "topologySpreadConstraints", "volumes"].map((key) => [
    "template",
    "spec",
    key,
  ]),
];

/** The first of them that only the deployment will know. */
export function openPart({ props }: PolicyResource): string | undefined {
  for (const keys of deciding) {
    let value: unknown = revealed(props["spec"]);
    for (const [depth, key] of keys.entries()) {
      if (isUnknown(value)) return pathText("spec", keys.slice(0, depth));
      value = isRecord(value) ? revealed(value[key]) : undefined;
    }
    const open = firstUnknown(pathText("spec", keys), value);
    if (open !== undefined) return open;
  }
  return undefined;
}

/** The pods of an object as a footprint would state them; `undefined` if it has no pod template that can be read. */
export function writtenWorkload(
  resource: PolicyResource,
  { site, nodes, volumes }: Surroundings,
): Workload | undefined {
  const controller = controllerOf(resource);
  const read = manifest.safeParse(resource.props);
  if (controller === undefined || !read.success) return undefined;
  const { metadata, spec } = read.data;
  const written: Manifest = { ...read.data, apiVersion: "apps/v1", kind: controller, metadata };
  const around = volumes.map(({ props }) => volume.safeParse(props).data).filter((one) => one !== undefined);
  return {
    name: metadata.name,
    controller,
    members: controller === "DaemonSet" ? { perNode: true } : { perSite: { [site]: spec.replicas ?? 1 } },
    selector: spec.selector.matchLabels ?? {},
    ...amountsOf(spec.template.spec),
    architectures: ["amd64", "arm64"],
    uses: [],
    reads: { kind: "any" },
    writes: { kind: "any" },
    restarts: { by: "itself", within: "2m" },
    runsOn: runsOnOf(written, { nodes, volumes: volumesMountedBy(written, around) }),
    reaches: [],
  };
}
