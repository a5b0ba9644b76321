import { kubernetesKind, subject } from "../../resource.ts";
import { defineRule } from "../../rule.ts";
import { podsIn } from "../../subjects/pods.ts";
import { asGiven, refuseSecrets } from "../../subjects/secrets.ts";
import { podAnnotations } from "../../unknown-parts.ts";

export const noSecretInAnnotations = defineRule({
  id: "no-secret-in-annotations",
  summary: "No annotation of an object or of its pods holds a secret.",
  severity: "critical",
  enforcement: "mandatory",
  fix: "State the secret in `services.NAME.secrets`, which makes a Secret of it, and let the annotation name that: whoever may list objects reads their annotations.",
  docs: "https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations/",
  scope: "resource",
  objectsOnly: true,
  searches: podAnnotations,
  applies: (resource) => kubernetesKind(resource) !== undefined,
  check: (resource) =>
    ["metadata", ...podsIn(resource).map(({ at }) => at.replace(/spec$/, "metadata"))].flatMap((metadata) =>
      refuseSecrets({
        what: subject(resource),
        root: `${metadata}.annotations`,
        value: asGiven(resource, `${metadata}.annotations`),
        fix: "Name a Secret in `annotations` instead.",
      }),
    ),
});
