import { kubernetesKind, recordAt, recordsAt, siteType, subject } from "../../resource.ts";
import { defineRule, fail, notApplicable, notSeen, unknown } from "../../rule.ts";
import { serviceOf } from "../../stack-view.ts";
import { storesOf } from "../../store-rules.ts";
import { firstUnknown } from "../../walk.ts";

export const claimsStated = defineRule({
  id: "claims-stated",
  summary:
    "Every claim of a volume belongs to a service that states what it stores, so that rules about backups see it.",
  severity: "high",
  enforcement: "advisory",
  fix: "Let a service make the claim that states its data and their backup, such as one with `service: app`.",
  docs: "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#persistentvolumeclaims",
  scope: "stack",
  objectsOnly: true,
  applies: (resource) => ["PersistentVolumeClaim", "StatefulSet"].includes(String(kubernetesKind(resource))),
  check: (resource, { stack }) => {
    const { props } = resource;
    if (kubernetesKind(resource) === "StatefulSet" && recordsAt(props, "spec", "volumeClaimTemplates").length === 0) {
      const open = firstUnknown("spec.volumeClaimTemplates", recordAt(props, "spec")["volumeClaimTemplates"]);
      return [open === undefined ? notApplicable("it claims no volumes") : unknown(open)];
    }
    if (stack.ofType(siteType).length === 0) return [notSeen("without footprints, nobody says here what backs it up")];
    const service = serviceOf(resource, stack);
    const stores = service === undefined ? [] : storesOf(service);
    if (stores.length > 0) return stores.filter((one) => "kind" in one);
    const problem = `${subject(resource)} claims a volume that no footprint states: nothing says what backs it up`;
    return [fail(problem, "State it under `stores` in the footprint of its service, with a `backup`.")];
  },
});
