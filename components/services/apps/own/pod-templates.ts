const ofTemplate = ["spec", "template"];
/** Where kinds that make pods say what these look like. */
export const templates: Readonly<Record<string, readonly string[]>> = {
  Deployment: ofTemplate,
  StatefulSet: ofTemplate,
  DaemonSet: ofTemplate,
  ReplicaSet: ofTemplate,
  Job: ofTemplate,
  CronJob: ["spec", "jobTemplate", "spec", "template"],
  Pod: [],
};

type Part = Readonly<Record<string, unknown>>;

export function changedAt(part: Part, [key, ...rest]: readonly string[], change: (part: Part) => Part): Part {
  if (key === undefined) return change(part);
  return { ...part, [key]: changedAt((part[key] ?? {}) as Part, rest, change) };
}
