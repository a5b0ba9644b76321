import { onceEach, type HostAccess } from "@isthmus/core";
import { faultOfReason } from "../reason.ts";
import { listAt, recordsAt, recordAt, textAt } from "../resource.ts";
import { serviceOf, type StackView } from "../stack-view.ts";
import { hostAccessOf } from "./host-access.ts";
import type { Pod } from "./pods.ts";

const accessOf = onceEach(({ spec }: Pod) => hostAccessOf(spec));

/** What a pod has of its host without its service saying so, with the reason, under `privileges`. */
export function unstatedAccess(pod: Pod, stack: Pick<StackView, "find">): readonly HostAccess[] {
  const has = accessOf(pod);
  if (has.length === 0) return has;
  const { name, props, madeBy = "" } = pod.resource;
  // What k3s applies belongs to no service: its cluster states it.
  const service = serviceOf(pod.resource, stack) ?? stack.find(madeBy);
  const names = [name, textAt(props, "metadata", "name"), ...workloadsOf(pod, service?.props)];
  const stated = recordsAt(service?.props, "privileges", "hostAccess")
    .filter((one) => faultOfReason(one["why"]) === undefined && names.includes(textAt(one, "pods") ?? ""))
    .flatMap((one) => listAt(one, "has"));
  return has.filter((access) => !stated.includes(access));
}

/** The names of the workloads whose selector the pod's labels satisfy. */
export function workloadsOf({ labels }: Pick<Pod, "labels">, service: unknown): readonly string[] {
  return recordsAt(service, "footprint", "workloads")
    .filter((workload) => {
      const selector = Object.entries(recordAt(workload, "selector"));
      return selector.length > 0 && selector.every(([key, value]) => labels[key] === value);
    })
    .map((workload) => textAt(workload, "name") ?? "");
}
