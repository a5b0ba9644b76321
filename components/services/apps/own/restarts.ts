import { getAt, passwordMarks, type Manifest, type ObjectPlan } from "@isthmus/core";
import { changedAt } from "./pod-templates.ts";

/** Kinds whose pods are replaced when their template changes. A Job's cannot be changed, and a CronJob's start anew anyway. */
const rolling = ["Deployment", "StatefulSet", "DaemonSet"];

/** A manifest whose pods are replaced when a password changes in one of the Secrets that they name. */
export function restartedWith(secrets: readonly ObjectPlan[], manifest: Manifest): Manifest {
  if (!rolling.includes(manifest.kind)) return manifest;
  // Variables, volumes and projections all name a Secret by a text of its own.
  const spec = JSON.stringify(getAt(manifest, "spec.template.spec") ?? {});
  const marks = passwordMarks(secrets.filter((one) => spec.includes(JSON.stringify(one.manifest.metadata.name))));
  if (Object.keys(marks).length === 0) return manifest;
  return changedAt(manifest, ["spec", "template", "metadata", "annotations"], (own) => ({
    ...own,
    ...marks,
  })) as Manifest;
}
