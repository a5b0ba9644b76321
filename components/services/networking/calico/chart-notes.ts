import type { ChartNotes } from "@isthmus/core";

export const chartNotes: ChartNotes = {
  unseenPods: [
    {
      chart: "tigera-operator",
      workloads: ["node", "typha", "kube-controllers"],
      images: [],
      why: "the operator creates them in calico-system from the Installation, with images that it knows itself",
      source: "https://github.com/tigera/operator/tree/v1.42.3/pkg/render",
    },
  ],
};
