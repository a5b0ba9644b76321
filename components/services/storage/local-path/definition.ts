import { defineService, refuseChoices } from "@isthmus/core";
import { z } from "zod";

/** Folders on the disk of whichever node a pod runs on: https://docs.k3s.io/storage */
export const localPath = defineService({
  name: "local-path",
  summary: "Volumes are folders on the disk of their pod's node, and stay there. k3s brings it.",
  schema: z.strictObject({}),
  broughtByK3s: { disabledBy: "local-storage" },
  requires: () => [],
  provides: ["volumes"],
  check: refuseChoices,
  offers: () => ({
    volumes: {
      storageClass: "local-path",
      replicas: 1,
      moves: "nowhere",
      // The volume stays on the node: a pod has nowhere else to go.
      freedFromDeadNode: false,
      architectures: ["amd64", "arm64"],
      onNode: "local-path",
    },
  }),
  footprint: () => ({ workloads: [], podSecurity: "privileged", looksNamesUp: false }),
  watched: () => ({ namespace: "kube-system", names: "local-path-provisioner" }),
  charts: () => [],
  objects: () => [],
});
