import type { Workload } from "./workload.ts";

/** What holds for a workload of one pod that runs on any node and depends on nothing. */
export const singlePod = (site: string): Omit<Workload, "name" | "selector" | "requests" | "limits"> => ({
  controller: "Deployment",
  members: { perSite: { [site]: 1 } },
  runsOn: { required: [], preferred: [], tolerations: [], spread: [] },
  architectures: ["amd64", "arm64"],
  restarts: { by: "itself", within: "2m" },
  reads: { kind: "any" },
  writes: { kind: "nothing" },
  uses: [],
  reaches: [],
});
