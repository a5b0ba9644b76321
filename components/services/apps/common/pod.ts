import { amountOf, confined, mebibytes, unique } from "@isthmus/core";
import { volumesOf, type App, type Process } from "./app.ts";
import { guardOf } from "./backup.ts";
import { deviceResource } from "./device.ts";
import { fileKey, grantsOf, literal, settingsName, variablesOf } from "./settings.ts";

/**
 * A pod is told to stop while proxies are still learning that it goes, so it serves for this long first:
 * https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination-flow
 */
const drainSeconds = 10;

export const resourcesOf = ({ resources: { memory, cpu } }: Process) => ({
  requests: { memory, cpu },
  limits: { memory: mebibytes(2 * amountOf(memory)) },
});

/** The pod of a process, without what placement adds. `drains`: another pod takes over its requests. */
export function podOf(app: App, process: Process, { drains }: { readonly drains: boolean }) {
  const { name, prepare, ports = {}, stopSeconds = 30 } = process;
  const mounts = mountsOf(app, process);
  const common = containerOf(app, process, mounts);
  const logins = grantsOf(app, process).filter(({ pullsImages }) => pullsImages);
  const device = process.device && { [deviceResource(app.instance)]: "1" };
  const guard = guardOf(app, process);
  const preparing = prepare ? [{ name: "prepare", ...common, command: prepare.map(literal) }] : [];
  const initContainers = [...guard.initContainers, ...preparing];
  const container = {
    name,
    ...common,
    command: process.command?.map(literal),
    args: process.args?.map(literal),
    ports: Object.entries(ports).map(([name, { port, protocol = "TCP" }]) => ({ name, containerPort: port, protocol })),
    resources: { ...common.resources, limits: { ...common.resources.limits, ...device } },
    ...probesOf(process),
    ...(drains && { lifecycle: { preStop: { sleep: { seconds: drainSeconds } } } }),
  };
  return {
    automountServiceAccountToken: false,
    // A Service called immich would set IMMICH_PORT to a URL.
    enableServiceLinks: false,
    ...(process.host?.network && { hostNetwork: true, dnsPolicy: "ClusterFirstWithHostNet" }),
    ...(logins.length > 0 && { imagePullSecrets: logins.map(({ secretName }) => ({ name: secretName })) }),
    securityContext: identityOf(process),
    terminationGracePeriodSeconds: stopSeconds + (drains ? drainSeconds : 0),
    ...(initContainers.length > 0 && { initContainers }),
    containers: [container],
    volumes: [...sourcesOf(mounts), ...guard.volumes],
  };
}

function containerOf(app: App, process: Process, mounts: readonly Mount[]) {
  const { image, user, writable = false, host } = process;
  return {
    image,
    env: variablesOf(app, process),
    resources: resourcesOf(process),
    securityContext:
      user === "root" ? { privileged: host?.privileged === true } : { ...confined, readOnlyRootFilesystem: !writable },
    volumeMounts: mounts.map(({ name, at }) => ({ name, ...at })),
  };
}

function identityOf({ user, device }: Process) {
  const seccompProfile = { type: "RuntimeDefault" };
  if (user === "root") return { runAsUser: 0, seccompProfile };
  return {
    runAsNonRoot: true,
    runAsUser: user,
    runAsGroup: user,
    fsGroup: user,
    // Otherwise each start walks through every photo.
    fsGroupChangePolicy: "OnRootMismatch",
    supplementalGroups: device?.group === undefined ? undefined : [device.group],
    seccompProfile,
  };
}

/** A start may take half an hour, as apps migrate their data then. After that, three minutes without an answer restart it. */
function probesOf(process: Process) {
  const check = healthCheck(process);
  if (check === undefined) return {};
  return {
    startupProbe: { ...check, timeoutSeconds: 5, periodSeconds: 5, failureThreshold: 360 },
    readinessProbe: { ...check, timeoutSeconds: 5, periodSeconds: 10 },
    livenessProbe: { ...check, timeoutSeconds: 10, periodSeconds: 30, failureThreshold: 6 },
  };
}

function healthCheck({ health, healthHost, ports = {} }: Process) {
  if (typeof health === "object") return { exec: { command: health.map(literal) } };
  const httpHeaders = healthHost === undefined ? undefined : [{ name: "Host", value: healthHost }];
  if (health !== undefined) return { httpGet: { path: health, port: "http", httpHeaders } };
  const [port] = Object.entries(ports).find(([, { protocol }]) => protocol !== "UDP") ?? [];
  return port === undefined ? undefined : { tcpSocket: { port } };
}

interface Mount {
  readonly name: string;
  /** Absent: a StatefulSet's template is the source. */
  readonly source: object | undefined;
  readonly at: { readonly mountPath: string; readonly subPath?: string; readonly readOnly?: true };
}

/** Several files come from one volume. */
const sourcesOf = (mounts: readonly Mount[]) =>
  new Map(mounts.flatMap(({ name, source }) => (source ? [[name, { name, ...source }]] : []))).values();

function mountsOf(app: App, process: Process): readonly Mount[] {
  const { mounts = {}, scratch = [], files = {}, host, user } = process;
  const empty = unique([...(user === "root" ? [] : ["/tmp"]), ...scratch]);
  return [
    ...volumesOf(app, process).map(([name, { perReplica }]) => ({
      name,
      source: perReplica === true ? undefined : { persistentVolumeClaim: { claimName: name } },
      at: { mountPath: mounts[name] ?? "" },
    })),
    ...empty
      .filter((path) => !Object.values(mounts).includes(path))
      .map((mountPath, index) => ({ name: `isthmus-scratch-${index}`, source: { emptyDir: {} }, at: { mountPath } })),
    ...Object.keys(files).map((mountPath) => ({
      name: "isthmus-files",
      source: { secret: { secretName: settingsName(app, process) } },
      at: { mountPath, subPath: fileKey(mountPath), readOnly: true as const },
    })),
    ...grantsOf(app, process)
      .filter(({ pullsImages }) => !pullsImages)
      .map(({ claim, secretName }, index) => ({
        name: `isthmus-binding-${index}`,
        source: { secret: { secretName } },
        at: { mountPath: `/bindings/${claim}`, readOnly: true as const },
      })),
    ...(host?.folders ?? []).map((path, index) => ({
      name: `isthmus-host-${index}`,
      source: { hostPath: { path } },
      at: { mountPath: path },
    })),
  ];
}
