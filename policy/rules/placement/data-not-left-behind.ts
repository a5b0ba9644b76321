import { podRule } from "../../pod-rules.ts";
import { kubernetesKind } from "../../resource.ts";
import { fail, unknown } from "../../rule.ts";
import { foldersOfNode, staysOnNodes, unknownVolume } from "../../subjects/node-folders.ts";
import { firstUnknown } from "../../walk.ts";

export const dataNotLeftBehind = podRule({
  id: "data-not-left-behind",
  summary: "What writes to a folder of its node starts on that node again, and not on another one without its data.",
  severity: "high",
  enforcement: "mandatory",
  fix: "Use a claim of a StorageClass, which keeps a pod with its volume; or name its node in `services.NAME.placement.required`, in an object of your own in `nodeSelector`.",
  docs: "https://kubernetes.io/docs/concepts/storage/volumes/#hostpath",
  reads: ["volumes"],
  check: (pod, { stack }) => {
    const folders = ending.has(kubernetesKind(pod.resource) ?? "") ? [] : foldersOfNode(pod, stack);
    if (folders.length === 0) return [unknownVolume(pod, stack) ?? []].flat().map(unknown);
    const open = ["nodeSelector", "affinity"]
      .map((key) => firstUnknown(`${pod.at}.${key}`, pod.spec[key]))
      .find(Boolean);
    if (open !== undefined) return [unknown(open)];
    if (staysOnNodes(pod.resource, stack)) return [];
    return folders.map((folder) =>
      fail(
        `${pod.what} writes to ${folder} of its node, and may start on another one, where that is empty`,
        "Pin it with `nodeSelector: { kubernetes.io/hostname: NODE }`, or mount a `persistentVolumeClaim`.",
        { part: `folder ${folder}` },
      ),
    );
  },
});

/** They end, and nobody starts them on another node. */
const ending = new Set(["Job", "CronJob", "Pod"]);
