import { hashOf, topologyKey, type Manifest, type PodPlaces } from "@isthmus/core";
import {
  controllerOf,
  exclusiveVolumes,
  isJob,
  labelsOf,
  mostReplicas,
  nameOf,
  volumesOf,
  type App,
  type Process,
} from "./app.ts";
import { podOf } from "./pod.ts";
import { restartMarks } from "./settings.ts";
import { volumeClaim } from "./volumes.ts";

/** The Deployment, StatefulSet, DaemonSet or Job of a process. */
export function controllerManifest(app: App, process: Process): Manifest {
  if (isJob(process)) return jobOf(app, process);
  const [kind, name, labels] = [controllerOf(app, process), nameOf(app, process), labelsOf(app, process)];
  const strategy = strategyOf(app, process);
  // The kubelet can sleep for a container from Kubernetes 1.30 on.
  const canWait = !app.site.kubernetes.version.startsWith("v1.29.");
  const drains =
    canWait && kind !== "DaemonSet" && strategy.type !== "Recreate" && Object.keys(process.ports ?? {}).length > 0;
  const templates = volumesOf(app, process).filter(([, { perReplica }]) => perReplica);
  const ofKind = {
    Deployment: { strategy },
    StatefulSet: { serviceName: name, volumeClaimTemplates: templates.map((one) => volumeClaim(app, ...one)) },
    DaemonSet: {},
  };
  return {
    apiVersion: "apps/v1",
    kind,
    metadata: { name, namespace: app.namespace, labels },
    spec: {
      ...(app.args.stopped && kind !== "DaemonSet" && { replicas: 0 }),
      selector: { matchLabels: labels },
      ...ofKind[kind],
      template: {
        metadata: { labels, annotations: restartMarks(app, process) },
        spec: podOf(app, process, { drains }),
      },
    },
  };
}

/** Only `Recreate` waits until the old pod is gone; a rolling update starts the new one while the old one still writes. */
function strategyOf(app: App, process: Process) {
  const { singleton, device, apart, host } = process;
  if (singleton || device !== undefined || exclusiveVolumes(app, process).length > 0) return { type: "Recreate" };
  const needsItsNode = host?.network === true || (apart === true && mostReplicas(process) > 1);
  const rollingUpdate = needsItsNode ? { maxSurge: 0, maxUnavailable: 1 } : { maxSurge: 1, maxUnavailable: 0 };
  return { type: "RollingUpdate", rollingUpdate };
}

/** A Job cannot be changed, so its name follows its pod: another image is another Job, which runs once. */
function jobOf(app: App, process: Process): Manifest {
  const labels = labelsOf(app, process);
  const [architecture, another] = process.architectures ?? [];
  const spec = {
    ...podOf(app, process, { drains: false }),
    restartPolicy: "Never",
    nodeSelector: architecture && another === undefined ? { [topologyKey.architecture]: architecture } : undefined,
  };
  const name = `${nameOf(app, process)}-${hashOf([spec, restartMarks(app, process)]).slice(0, 8)}`;
  // The next `up` runs a failed one again: pulumi-kubernetes, batch/v1/job.d.ts.
  const annotations = { "pulumi.com/replaceUnready": "true" };
  return {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { name, namespace: app.namespace, labels, annotations },
    spec: { backoffLimit: 4, template: { metadata: { labels }, spec } },
  };
}

const written = { byChart: "it is written with the pod" } as const;

/** Where placement writes into that manifest. */
export function placesOf(app: App, process: Process): PodPlaces {
  const isCounted = process.autoscaling === undefined && !app.args.stopped;
  const replicas = isCounted ? "spec.replicas" : { byChart: "it is stopped, or its autoscaler decides" };
  return {
    ...(process.replicas !== "perNode" && { replicas }),
    requests: written,
    limits: written,
    rollout: written,
    affinity: "spec.template.spec.affinity",
    tolerations: "spec.template.spec.tolerations",
    priority: "spec.template.spec.priorityClassName",
    ...(volumesOf(app, process).length > 0 && { storageSize: written, storageClass: written }),
  };
}
