import { listAt, mapAt, type Json } from "../../cli/lib/charts/kubernetes.ts";
import type { PodLab } from "../kits/pods/lab.ts";
import type { Pod } from "../kits/pods/pod.ts";
import type { Held } from "../kits/pods/volumes.ts";
import { siteOf } from "./default-stacks.ts";
import { installedFolder } from "./installed.ts";
import { renderedObject, withTexts } from "./rendered.ts";

/** The image of the client has bash for a shell, and its chart's scripts count on it. */
const bashAsSh = '#!/bin/bash\nexec -a sh /bin/bash "$@"\n';

export const clientImage = (lab: PodLab): Promise<string> =>
  lab.image("mc", { over: [installedFolder("mc")], programs: { "bin/sh": bashAsSh } });

interface Job {
  readonly name: string;
  readonly usr: string;
  readonly held: Held;
  /** Texts that stand there in place of what the default stacks claim. */
  readonly told?: Readonly<Record<string, string>>;
}

/** The pod of the job after each upgrade, idle: a test runs its containers' commands in it, those of `first` before the others. */
export async function startJob(
  lab: PodLab,
  { told = {}, ...own }: Job,
): Promise<{ readonly pod: Pod; readonly first: readonly Json[]; readonly containers: readonly Json[] }> {
  const rendered = renderedObject(siteOf("site-a"), "minio", { kind: "Job", name: "minio-post-job" });
  const job = mapAt(withTexts(rendered, told), "spec", "template", "spec");
  const containers = listAt(job, "containers");
  const volumeMounts = containers.flatMap((container) => listAt(container, "volumeMounts"));
  const spec = { ...job, containers: [{ ...containers[0], volumeMounts, command: ["sleep", "infinity"], args: [] }] };
  const pod = await lab.pod({ ...own, namespace: "minio", spec });
  await pod.start();
  return { pod, first: listAt(job, "initContainers"), containers };
}
