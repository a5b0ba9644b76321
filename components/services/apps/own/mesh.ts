import {
  below,
  getAt,
  keyText,
  mebibytes,
  amountOf,
  together,
  type Finding,
  type Footprint,
  type GrantOf,
  type Manifest,
  type Workload,
} from "@isthmus/core";
import { defineRule } from "../rules.ts";
import { manifestsOf } from "./manifests.ts";
import { changedAt, templates } from "./pod-templates.ts";
import { writtenClaims, type OwnContext } from "./schema.ts";

const meshWithoutPodsRule = defineRule({
  id: "mesh-without-pods",
  severity: "high",
  summary: "Who claims a mesh has pods that can take part in it.",
  fix: "Remove the claim, or state the pods in manifests: those of a chart, and those with their host's network, cannot take part.",
  docs: "docs/guide/mesh.md",
});

const claimOf = ({ args }: Pick<OwnContext, "args">) =>
  writtenClaims(args).find(({ capability }) => capability === "mesh");

function grantOf(context: OwnContext): GrantOf<"mesh"> | undefined {
  const claim = claimOf(context);
  return claim === undefined ? undefined : context.needs.granted("mesh", `${context.instance}-${claim.name}`);
}

/** Connections of pods with their host's network are the host's: https://linkerd.io/2/features/proxy-injection/ */
function canTakePart(manifest: Manifest): boolean {
  const path = templates[manifest.kind];
  return path !== undefined && getAt(manifest, [...path, "spec", "hostNetwork"].join(".")) !== true;
}

/** A manifest whose pods take part, where the application claimed that. What it says itself of its pods stays. */
export function inMesh(context: OwnContext, manifest: Manifest): Manifest {
  const grant = grantOf(context);
  const path = templates[manifest.kind];
  if (grant === undefined || path === undefined || !canTakePart(manifest)) return manifest;
  const { labels, annotations } = grant;
  return changedAt(manifest, [...path, "metadata"], (metadata) => ({
    ...metadata,
    labels: { ...(metadata["labels"] as object | undefined), ...labels },
    annotations: { ...annotations, ...(metadata["annotations"] as object | undefined) },
  })) as Manifest;
}

type Amounts = Pick<Workload, "requests" | "limits">;

/** What its pods take together with the proxy that each of them gets. */
export function withProxy(context: OwnContext, manifest: Manifest, own: Amounts): Amounts {
  const grant = grantOf(context);
  if (grant === undefined || !canTakePart(manifest)) return own;
  const { requests, limits } = grant.proxy;
  return {
    requests: together(own.requests, requests),
    limits: { memory: mebibytes(amountOf(own.limits.memory) + amountOf(limits.memory)) },
  };
}

/** No level but `privileged` lets the init container in that sets up a pod's network; everything else keeps to its own. */
export function levelInMesh(context: OwnContext): Pick<Footprint, "podSecurity" | "heldTo"> {
  const { podSecurity: level } = context.args;
  const grant = grantOf(context);
  if (grant === undefined || level === "privileged") return { podSecurity: level };
  return { podSecurity: "privileged", heldTo: { level, but: grant.networkSetUpBy } };
}

/** Nothing would be encrypted. */
export function forNoPods(context: OwnContext): Finding[] {
  const { instance, args, from } = context;
  const claim = claimOf(context);
  if (claim === undefined || (args.chart === undefined && manifestsOf(context).some(canTakePart))) return [];
  const written = below(from, "claims", claim.name);
  const [problem, pods] =
    args.chart === undefined
      ? [
          `${instance} has no pods in its manifests that could take part in the mesh`,
          "add some without their host's network",
        ]
      : [`${instance} has its pods from a chart, which are not known here`, "state them in manifests"];
  return [
    {
      rule: meshWithoutPodsRule.id,
      at: below(written, "mesh"),
      problem,
      fix: `remove ${keyText(written)}, or ${pods}`,
    },
  ];
}
