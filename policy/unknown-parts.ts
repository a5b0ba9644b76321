/** A rule that searches for something finds nothing in a map or list that is not known yet. That must not count as a pass. */
import { onceEach } from "@isthmus/core";
import { kubernetesKind, releaseType, type PolicyResource } from "./resource.ts";
import { placeOf, unknownsIn, type Node } from "./walk.ts";

/** Where a rule searches: anywhere in objects and in the values of charts, or at paths such as `spec.tls.*.hosts`. */
export type Searched = "anywhere" | readonly string[];

/** The path of the first unknown value that may hide what is searched for. */
export function unknownPart(resource: PolicyResource, searched: Searched): string | undefined {
  const found = unknownsOf(resource).find(({ keys }) =>
    searched === "anywhere" ? mayHaveParts(keys, resource) : searched.some((path) => leadsTo(keys, path)),
  );
  return found && placeOf(found);
}

const unknownsOf = onceEach(({ props }: PolicyResource) => unknownsIn(props));

function leadsTo(keys: Node["keys"], path: string): boolean {
  const steps = path.split(".");
  return keys.every((key, index) => steps[index] === key || steps[index] === "*");
}

const holdsTexts = /^(data|stringData|binaryData|annotations|labels|matchLabels|parameters|args|command)$/;
const isPlain = /(apiVersion|kind|type|name|namespace|value|image|host|ip|port|replicas|path|key)$/i;

/** Pulumi does not say what type an unknown value has: it is taken for a map, unless Kubernetes has a text or a number there. */
function mayHaveParts(keys: Node["keys"], resource: PolicyResource): boolean {
  // A chart that was rendered had texts in those places.
  if (resource.type === releaseType) return keys[0] === "values" && resource.objectsSeen !== true;
  if (kubernetesKind(resource) === undefined) return false;
  // A search finds nothing in base64: a rule that decodes a Secret tells by itself what it could not read.
  if (kubernetesKind(resource) === "Secret" && keys[0] === "data") return false;
  return !holdsTexts.test(keys.at(-2) ?? "") && !isPlain.test(keys.at(-1) ?? "");
}

/** Where objects have the annotations of their pods. */
export const podAnnotations = [
  "metadata.annotations",
  "spec.template.metadata.annotations",
  "spec.jobTemplate.spec.template.metadata.annotations",
];
