import type { PodPlaces } from "@isthmus/core";

/** Where aspects stand in an object of ours whose pods have one container. */
export const places: PodPlaces = {
  replicas: "spec.replicas",
  requests: "spec.template.spec.containers.0.resources.requests",
  limits: "spec.template.spec.containers.0.resources.limits",
  affinity: "spec.template.spec.affinity",
  tolerations: "spec.template.spec.tolerations",
  priority: "spec.template.spec.priorityClassName",
};
