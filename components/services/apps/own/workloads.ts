import {
  amountOf,
  amountsOf,
  asksForGpu,
  below,
  getAt,
  mebibytes,
  runsOnOf,
  storesOf,
  volumesMountedBy,
  type CapabilityName,
  type Condition,
  type Manifest,
  type PodPlaces,
  type Store,
  type Use,
  type Workload,
} from "@isthmus/core";
import { backupOfVolume, guarded } from "./backup.ts";
import { callersOf } from "./callers.ts";
import { withProxy } from "./mesh.ts";
import { writtenClaims, type OwnContext } from "./schema.ts";
import { fateOfVolume, grantedVolumes, manifestsWithVolumes } from "./volumes.ts";

const controllers = ["Deployment", "StatefulSet", "DaemonSet"] as const;
type Controller = (typeof controllers)[number];
const isController = (kind: string): kind is Controller => (controllers as readonly string[]).includes(kind);

/** Pods of a person's manifests: what they ask for is read there, and what they need of others follows from the claims. */
export function ownWorkloads(context: OwnContext): Workload[] {
  return manifestsWithVolumes(context).flatMap((manifest) =>
    isController(manifest.kind) ? [workloadOf(context, manifest, manifest.kind)] : [],
  );
}

export const workloadName = ({ kind, metadata }: Manifest): string => `${kind.toLowerCase()}-${metadata.name}`;

function workloadOf(context: OwnContext, manifest: Manifest, controller: Controller): Workload {
  const { args, site } = context;
  const stores = storesIn(context, manifest);
  const enough: Condition = args.enough === "any" ? { kind: "any" } : { kind: args.enough };
  return {
    name: workloadName(manifest),
    controller,
    members:
      controller === "DaemonSet"
        ? { perNode: true }
        : { perSite: { [site.name]: Number(getAt(manifest, "spec.replicas") ?? 1) } },
    selector: (getAt(manifest, "spec.selector.matchLabels") ?? {}) as Workload["selector"],
    ...withProxy(context, manifest, amountsOf(getAt(guarded(context, manifest), "spec.template.spec"))),
    architectures: ["amd64", "arm64"],
    uses: [
      ...usesOf(context),
      ...volumesUsed(context, stores),
      ...(asksForGpu(manifest) ? [{ capability: "gpus", to: ["start"] } as const] : []),
    ],
    reads: enough,
    writes: enough,
    restarts: { by: "itself", within: "2m" },
    runsOn: runsOnOf(manifest, {
      nodes: site.topology.nodes,
      volumes: volumesMountedBy(manifest, [...manifestsWithVolumes(context), ...grantedVolumes(context)]),
    }),
    ...stores,
    reaches: [],
    admits: callersOf(context, manifest),
  };
}

const textAt = (target: unknown, path: string): string | undefined => {
  const value = getAt(target, path);
  return typeof value === "string" || typeof value === "number" ? `${value}` : undefined;
};

/**
 * Names and measurements are not what an application waits for, and a Secret that was filled once stays. Which of its pods ask for a
 * graphics processor stands in the manifests.
 */
const besides: readonly CapabilityName[] = ["dns", "metrics", "syncedSecrets", "sealedSecrets", "gpus"];

export const usesOf = ({ args }: OwnContext): Workload["uses"] =>
  [...new Set(writtenClaims(args).map(({ capability }) => capability))]
    .filter((capability) => !besides.includes(capability))
    .map((capability) => ({ capability, to: purposesOf(capability) }));

function purposesOf(capability: CapabilityName): Use["to"] {
  if (capability.startsWith("ingress/") || capability === "loadBalancer" || capability === "nodePort") return ["read"];
  // It runs without, and lets nobody in who was not there before.
  if (capability === "identity") return ["read", "write"];
  // Files that are mounted stay so until the pod ends, and what a proxy knows of the mesh holds for a day.
  return capability === "mountedSecrets" || capability === "mesh" ? ["start"] : ["start", "read", "write"];
}

/** Whoever provides the classes of its volumes has to run before they are mounted, also where nobody claimed one. */
function volumesUsed({ args, needs }: OwnContext, stores: Pick<Workload, "stores" | "storesAlso">): Workload["uses"] {
  const classes = storesOf(stores).map(({ storageClass }) => storageClass);
  const claimed = writtenClaims(args).map(({ capability }): CapabilityName => capability);
  return (["volumes", "sharedVolumes"] as const)
    .filter((capability) => !claimed.includes(capability))
    .filter((capability) => classes.includes(needs.find(capability)?.storageClass ?? ""))
    .map((capability) => ({ capability, to: ["start", "read", "write"] }));
}

interface VolumeClaim {
  readonly name: string;
  readonly spec: unknown;
}

/** Claims that each pod gets one of, and those that all of them share by name. */
function storesIn(context: OwnContext, manifest: Manifest): Pick<Workload, "stores" | "storesAlso"> {
  const templates = (getAt(manifest, "spec.volumeClaimTemplates") ?? []) as readonly Manifest[];
  const mounted = (getAt(manifest, "spec.template.spec.volumes") ?? []) as readonly unknown[];
  const named = mounted.map((volume) => getAt(volume, "persistentVolumeClaim.claimName"));
  const shared = manifestsWithVolumes(context).filter(
    ({ kind, metadata }) => kind === "PersistentVolumeClaim" && named.includes(metadata.name),
  );
  const claims = [...templates, ...shared].map(({ metadata, spec }): VolumeClaim => ({ name: metadata.name, spec }));
  const [first, ...others] = claims.map((claim) => storeOf(context, { ...claim, kind: manifest.kind }));
  return { ...(first === undefined ? {} : { stores: first }), ...(others.length === 0 ? {} : { storesAlso: others }) };
}

function storeOf(context: OwnContext, { name, spec, kind }: VolumeClaim & { readonly kind: string }): Store {
  const named = textAt(spec, "storageClassName");
  const backup = backupOfVolume(context, name);
  return {
    what: `the volume ${name}`,
    size: mebibytes(amountOf(textAt(spec, "resources.requests.storage") ?? "0")),
    sizedBy: [below(context.from, "manifests")],
    ...(named === undefined ? {} : { storageClass: named }),
    ...fateOfVolume(context, { named, kind }),
    ...(backup === undefined ? {} : { backup }),
  };
}

const asWritten = { byChart: "it stands in the manifest" } as const;

/** All that a manifest says stays as it is; where its pods run can be said beside it, unless it says that, too. */
export function placesIn(manifest: Manifest, { stores }: Workload): PodPlaces {
  const free = (path: string) => (getAt(manifest, path) === undefined ? path : asWritten);
  return {
    ...(manifest.kind === "DaemonSet" ? {} : { replicas: asWritten }),
    requests: asWritten,
    limits: asWritten,
    affinity: free("spec.template.spec.affinity"),
    tolerations: free("spec.template.spec.tolerations"),
    priority: free("spec.template.spec.priorityClassName"),
    ...(manifest.kind === "Deployment" ? { rollout: free("spec.strategy") } : {}),
    ...(stores === undefined ? {} : { storageSize: asWritten }),
    ...(stores?.storageClass === undefined ? {} : { storageClass: asWritten }),
  };
}
