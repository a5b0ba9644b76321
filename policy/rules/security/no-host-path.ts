import { isUnknown } from "@isthmus/core";
import { podRule } from "../../pod-rules.ts";
import { kubernetesKind, subject, textAt, type PolicyResource } from "../../resource.ts";
import { fail, unknown, type Outcome, type Rule } from "../../rule.ts";
import { hostPathIn } from "../../subjects/host-access.ts";
import { unstatedAccess } from "../../subjects/stated-access.ts";
import { firstUnknown } from "../../walk.ts";

const ofPods = podRule({
  id: "no-host-path",
  summary: "No pod mounts a folder of its node, unless its service says why it needs that folder.",
  severity: "critical",
  enforcement: "mandatory",
  fix: "Keep data in a PersistentVolumeClaim and files in a ConfigMap in place of `hostPath`: with a folder of its node, a pod reads or changes what belongs to others. What has to be is stated under `privileges.hostAccess` of its service.",
  docs: "https://kubernetes.io/docs/concepts/storage/volumes/#hostpath",
  reads: ["volumes"],
  check: (pod, { stack }) =>
    unstatedAccess(pod, stack).flatMap((access) => {
      const { folder, isReadOnly } = hostPathIn(access) ?? {};
      if (folder === undefined || isUnknown(folder)) return [];
      const problem = isReadOnly
        ? `${pod.what} reads ${folder} of its node, whoever it belongs to`
        : `${pod.what} can change ${folder} of its node, and with it what others there rely on`;
      const fix = `Remove the volume from \`${pod.at}.volumes\`, or state \`${access}\` under \`privileges.hostAccess\`.`;
      return [fail(problem, fix, { part: `hostPath ${folder}` })];
    }),
});

/** Whoever claims such a volume has the folder, at whatever Pod Security level; `local` is for disks that are meant for it. */
function ofVolume(volume: PolicyResource): readonly Outcome[] {
  const path = textAt(volume.props, "spec", "hostPath", "path");
  const open = firstUnknown("spec", volume.props["spec"]);
  if (path === undefined || isUnknown(path)) return open === undefined ? [] : [unknown(open)];
  const problem = `${subject(volume)} gives whoever claims it ${path} of the node that the pod happens to run on`;
  return [fail(problem, "Write `spec.local` with a `nodeAffinity` in place of `spec.hostPath`.")];
}

export const noHostPath: Rule = {
  ...ofPods,
  check: (resource, context) =>
    kubernetesKind(resource) === "PersistentVolume" ? ofVolume(resource) : ofPods.check(resource, context),
};
