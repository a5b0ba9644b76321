import {
  addOnAlerts,
  asksForGpu,
  below,
  capabilities,
  defineService,
  keyText,
  opaqueSecret,
  quote,
  secret,
  wholeNamespace,
  type Capability,
  type Claim,
  type ClaimableName,
  type Finding,
  type Footprint,
  type Manifest,
  type ObjectPlan,
  type ReleasePlan,
} from "@isthmus/core";
import { backupAlerts } from "../backup/index.ts";
import { defineRule } from "../rules.ts";
import { guarded, ownBackup, ownBackupFindings, resticOf } from "./backup.ts";
import { manifestFindings, manifestsOf } from "./manifests.ts";
import { forNoPods, inMesh, levelInMesh } from "./mesh.ts";
import { restartedWith } from "./restarts.ts";
import { ownSchema, writtenClaims, type OwnArgs, type OwnContext } from "./schema.ts";
import { callersAreKnown } from "./callers.ts";
import { forNoVolume, manifestsWithVolumes } from "./volumes.ts";
import { ownWorkloads, placesIn, workloadName } from "./workloads.ts";

const sourceRule = defineRule({
  id: "own-source",
  severity: "high",
  summary: "An application of one's own comes from one place: manifests, a Kustomize folder or a chart.",
  fix: "Keep one of `manifests`, `kustomize` and `chart`.",
  docs: "docs/guide/own-applications.md",
});

const claimWithoutServiceRule = defineRule({
  id: "claim-without-service",
  severity: "high",
  summary: "An address or a port is claimed under the name of the Service that is to have it.",
  fix: "Write the name of a Service of the manifests under `claims`.",
  docs: "docs/guide/own-applications.md",
});

/**
 * A person's own application. It claims databases, buckets, routes and logins as other services do, and finds what it was granted in
 * Secrets of its namespace.
 */
export const own = defineService<OwnArgs>({
  name: "own",
  summary: "An application of your own, from manifests, a Kustomize folder or a chart, with what it claims of others.",
  schema: ownSchema,
  traits: { openOnHosts: true },
  reads: ({ manifests, kustomize }) => [
    ...(manifests === undefined ? [] : [{ key: "manifests", path: manifests, as: "files" as const }]),
    ...(kustomize === undefined ? [] : [{ key: "kustomize", path: kustomize, as: "kustomize" as const }]),
  ],
  requires: (args) => (resticOf(args) === undefined ? [] : ["backupStore"]),
  wants: () => ["volumes", "sharedVolumes"],
  claims: (context) => [...claimsWritten(context), ...sealed(context), ...gpusAsked(context)],
  provides: [],
  check: (context) => [
    ...oneSource(context),
    ...manifestFindings(context),
    ...forNoService(context),
    ...forNoVolume(context),
    ...forNoPods(context),
    ...ownBackupFindings(context),
  ],
  footprint: (context) => ({
    workloads: ownWorkloads(context),
    ...levelInMesh(context),
    ...(resticOf(context.args) && { hooks: ownBackup(context)?.hooks }),
    ...(callersAreKnown(context) ? {} : { callersNotKnown: true }),
    ...(context.args.chart === undefined ? {} : ofChart(context)),
  }),
  generates: (context) => ownBackup(context)?.generates ?? [],
  privileges: ({ args }) => args.privileges,
  alerts: (context) => {
    const settings = resticOf(context.args)?.restic;
    return [
      ...addOnAlerts(wholeNamespace(context)),
      ...(settings === undefined ? [] : backupAlerts(context, settings)),
    ];
  },
  watched: wholeNamespace,
  charts: (context) => (context.args.chart === undefined ? [] : [release(context, context.args.chart)]),
  objects: (context) => [
    ...grantSecrets(context),
    ...ownSecrets(context),
    ...(ownBackup(context)?.objects ?? []),
    ...ownObjects(context),
  ],
});

export const claimsWritten = ({ instance, args, from }: Pick<OwnContext, "instance" | "args" | "from">): Claim[] =>
  writtenClaims(args).map(({ name, capability, ask }) => {
    const claim = {
      capability,
      id: `${instance}-${name}`,
      ask,
      from: below(from, "claims", name, capability),
    } as Claim;
    const backup = capability === "mysql" ? resticOf(args) : undefined;
    return backup === undefined || backup.except[name] !== undefined ? claim : { ...claim, restoredByOwner: true };
  });

/** Somebody has to open what its manifests hold sealed. */
const sealed = ({ instance, files, from }: Pick<OwnContext, "instance" | "files" | "from">): Claim[] =>
  manifestsOf({ files }).some(({ kind }) => kind === "SealedSecret")
    ? [{ capability: "sealedSecrets", id: instance, ask: {}, from }]
    : [];

/** Somebody has to give them out. */
const gpusAsked = ({ instance, files, from }: Pick<OwnContext, "instance" | "files" | "from">): Claim[] =>
  manifestsOf({ files }).some(asksForGpu) ? [{ capability: "gpus", id: instance, ask: {}, from }] : [];

/** Which of its pods listen where is not known: whoever has a claim answered by them may connect to all. */
function ofChart({ args }: OwnContext): Pick<Footprint, "notStated" | "admits"> {
  const claimed = writtenClaims(args).map(({ capability }) => capability);
  const from = claimed.filter((capability) => capability.startsWith("ingress/") || capability === "metrics");
  return {
    notStated: "what a chart of your own installs is not known here",
    admits: from.length === 0 ? [] : [{ name: "claimed", selector: {}, from }],
  };
}

function oneSource({ args: { manifests, kustomize, chart }, from }: OwnContext): Finding[] {
  const stated = Object.entries({ manifests, kustomize, chart }).filter(([, value]) => value !== undefined);
  if (stated.length === 1) return [];
  const names = stated.map(([name]) => name).join(" and ");
  const problem = stated.length === 0 ? "nothing says what is to run" : `${names} stand side by side`;
  const fix = "set exactly one of `manifests`, `kustomize` and `chart`";
  return [{ rule: sourceRule.id, at: from, problem, fix }];
}

/** Nothing would have the address. */
function forNoService(context: OwnContext): Finding[] {
  const services = manifestsOf(context)
    .filter(({ kind }) => kind === "Service")
    .map(({ metadata }) => metadata.name);
  return writtenClaims(context.args)
    .filter(({ name, capability }) => ["loadBalancer", "nodePort"].includes(capability) && !services.includes(name))
    .map(({ name, capability }) => ({
      rule: claimWithoutServiceRule.id,
      at: below(context.from, "claims", name, capability),
      problem: `${context.instance} has no Service ${quote(name)} in its manifests that could have it`,
      fix:
        services.length === 0
          ? `add a Service ${quote(name)} to the manifests, or remove ${keyText(below(context.from, "claims", name))}`
          : `rename ${keyText(below(context.from, "claims", name))} to the name of a Service there: ${services.join(", ")}`,
    }));
}

function release({ instance, namespace }: OwnContext, chart: NonNullable<OwnArgs["chart"]>): ReleasePlan {
  return { name: instance, namespace, chart, values: {}, pods: {}, timeout: "10m" };
}

/** A Secret for each claim that something is granted for, with the entries by which programs know it. */
export function grantSecrets(context: OwnContext): ObjectPlan[] {
  const { instance, args, needs } = context;
  return writtenClaims(args).flatMap(({ name, capability }) => {
    const id = `${instance}-${name}`;
    const { entries, secretType: type } = lookUpCapability(capability);
    if (entries === undefined) return [];
    const data = entries(needs.granted(capability, id));
    return [opaqueSecret(context, { id: `granted-${name}`, name: id, data, type })];
  });
}

/** Whatever its grants are: its own entries are made of them. */
const lookUpCapability = (name: ClaimableName) =>
  capabilities.find((each) => each.name === name) as unknown as Capability<string, unknown, unknown, unknown>;

const ownSecrets = (context: OwnContext): ObjectPlan[] =>
  Object.entries(context.args.secrets).map(([name, keys]) =>
    opaqueSecret(context, {
      id: `secret-${name}`,
      name,
      data: Object.fromEntries(Object.entries(keys).map(([key, from]) => [key, secret(from)])),
    }),
  );

/** Pods come last: what they read is there when they start. */
function ownObjects(context: OwnContext): ObjectPlan[] {
  const workloads = new Map(ownWorkloads(context).map((workload) => [workload.name, workload]));
  const granted = grantSecrets(context);
  const secrets = [...granted, ...ownSecrets(context)].map(({ id }) => `object/${id}`);
  const isCopied = writtenClaims(context.args).some(
    ({ capability }) => capability === "syncedSecrets" || capability === "mountedSecrets",
  );
  const waiting = isCopied ? { doesNotWait: "a person may have to open the store of secrets first" } : {};
  const waits = ownBackup(context)?.waits;
  const planned = manifestsWithVolumes(context).map((manifest) => ({
    manifest: inMesh(context, guarded(context, restartedWith(granted, manifest))),
    workload: workloads.get(workloadName(manifest)),
  }));
  const others = planned
    .filter(({ workload }) => workload === undefined)
    .map(({ manifest }) => `object/${idOf(manifest)}`);
  return planned.map(({ manifest, workload }) => ({
    id: idOf(manifest),
    from: context.from,
    ...(workload === undefined
      ? {}
      : {
          ...waits,
          after: [...secrets, ...others, ...(waits?.after ?? [])],
          pods: { [workload.name]: placesIn(manifest, workload) },
          ...waiting,
        }),
    manifest: inNamespace(reachable(context, manifest), context.namespace),
  }));
}

/** An address or a port is claimed under the name of the Service that has it. */
function reachable({ instance, args, needs }: OwnContext, manifest: Manifest): Manifest {
  if (manifest.kind !== "Service") return manifest;
  const { loadBalancer, nodePort } = args.claims[manifest.metadata.name] ?? {};
  const spec = manifest["spec"] as { readonly ports?: readonly object[] } | undefined;
  if (loadBalancer !== undefined) {
    const { annotations } = needs.granted("loadBalancer", `${instance}-${manifest.metadata.name}`);
    const metadata = { ...manifest.metadata, annotations: { ...manifest.metadata.annotations, ...annotations } };
    return { ...manifest, metadata, spec: { ...spec, type: "LoadBalancer" } };
  }
  if (nodePort === undefined) return manifest;
  const [first, ...others] = spec?.ports ?? [];
  const { port } = nodePort as { readonly port: number };
  return { ...manifest, spec: { ...spec, type: "NodePort", ports: [{ ...first, nodePort: port }, ...others] } };
}

const idOf = ({ kind, metadata }: Manifest): string => `${kind.toLowerCase()}-${metadata.name}`;

/** Kinds of Kubernetes' own that stand in no namespace; of others the API server knows it: a namespace there is refused, and one that lacks is `default`. */
const clusterWide = [
  "CustomResourceDefinition",
  "IngressClass",
  "PersistentVolume",
  "PriorityClass",
  "RuntimeClass",
  "StorageClass",
  "ValidatingAdmissionPolicy",
  "ValidatingAdmissionPolicyBinding",
];

/** `ClusterRole`, `ClusterIssuer` and their like say it; a `Cluster` of CloudNativePG stands in one. */
const saysClusterWide = /^Cluster./;

const inNamespace = (manifest: Manifest, namespace: string): Manifest =>
  clusterWide.includes(manifest.kind) || saysClusterWide.test(manifest.kind)
    ? manifest
    : { ...manifest, metadata: { ...manifest.metadata, namespace } };
