import { mayRunOn, topologyKey } from "@isthmus/core";
import { kubernetesKind, recordAt, recordsAt, siteType, subject, textAt, type PolicyResource } from "../resource.ts";
import type { StackView } from "../stack-view.ts";
import { unknownPart } from "../unknown-parts.ts";
import { fleetOf, isOutcome, writtenIn } from "./fleet.ts";
import { hostPathIn } from "./host-access.ts";
import type { Pod } from "./pods.ts";
import { unstatedAccess } from "./stated-access.ts";

/** What each node has anew after every start: nobody keeps data there. https://refspecs.linuxfoundation.org/FHS_3.0/fhs/index.html */
const ofTheSystem = /^\/(dev|proc|sys|run|var\/run|tmp)(\/|$)/;

/** Types of a hostPath that are no folder. */
const files = new Set(["Socket", "File", "FileOrCreate", "CharDevice", "BlockDevice"]);

/** Folders of its node that a pod writes to, by itself or by a claim, where its service does not say why it has to. */
export function foldersOfNode(pod: Pod, stack: StackView): readonly string[] {
  const single = recordsAt(pod.spec, "volumes")
    .filter((volume) => files.has(textAt(volume, "hostPath", "type") ?? ""))
    .map((volume) => textAt(volume, "hostPath", "path"));
  const own = unstatedAccess(pod, stack).flatMap((access) => {
    const mount = hostPathIn(access);
    return mount === undefined || mount.isReadOnly || single.includes(mount.folder) ? [] : [mount.folder];
  });
  return [...own, ...claimed(pod, stack)].filter((folder) => !ofTheSystem.test(folder));
}

/** Folders behind claims: a PersistentVolume that names no node is taken to be the same everywhere. */
function claimed({ spec, resource }: Pod, stack: StackView): readonly string[] {
  const namespace = textAt(resource.props, "metadata", "namespace");
  const claims = recordsAt(spec, "volumes").map((volume) => textAt(volume, "persistentVolumeClaim", "claimName"));
  const names = stack
    .ofKind("PersistentVolumeClaim")
    .filter(({ props }) => textAt(props, "metadata", "namespace") === namespace)
    .filter(({ props }) => claims.includes(textAt(props, "metadata", "name")))
    .map(({ props }) => textAt(props, "spec", "volumeName"));
  return stack
    .ofKind("PersistentVolume")
    .filter(({ props }) => names.includes(textAt(props, "metadata", "name")))
    .filter(({ props }) => !("required" in recordAt(props, "spec", "nodeAffinity")))
    .flatMap(({ props }) => textAt(props, "spec", "hostPath", "path") ?? []);
}

/** The first part that is not known yet of claims and volumes, if a pod has a claim and the part may lead it to a folder. */
export function unknownVolume({ spec }: Pod, stack: StackView): string | undefined {
  if (!recordsAt(spec, "volumes").some((volume) => "persistentVolumeClaim" in volume)) return undefined;
  const parts = ["PersistentVolumeClaim", "PersistentVolume"].flatMap(stack.ofKind).flatMap((one) => {
    const part = unknownPart(one, ["spec.volumeName", "spec.hostPath"]);
    return part === undefined ? [] : [`${subject(one)}: ${part}`];
  });
  return parts[0];
}

/** Whether pods of an object come back to the nodes that they were on: each node has one, or there is no other that takes them. */
export function staysOnNodes(resource: PolicyResource, stack: StackView): boolean {
  if (kubernetesKind(resource) === "DaemonSet") return true;
  const fleet = fleetOf(stack);
  const [site, ...others] =
    isOutcome(fleet) || stack.ofType(siteType).length === 0 ? [] : fleet.footprint.topology.sites;
  const nodes = others.length === 0 ? (site?.nodes ?? []) : [];
  const workload = writtenIn(stack, resource, { site: "", nodes });
  if (workload === undefined) return false;
  const isNamed = workload.runsOn.required.some(({ key, values }) => key === topologyKey.node && values.length === 1);
  return isNamed || (nodes.length > 0 && nodes.filter((node) => mayRunOn(workload, node)).length === 1);
}
