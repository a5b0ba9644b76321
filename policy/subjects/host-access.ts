import { posix } from "node:path";
import type { HostAccess } from "@isthmus/core";
import { recordAt, recordsAt, textAt, type Props } from "../resource.ts";

/** What a pod has of its host, each once. https://kubernetes.io/docs/concepts/security/pod-security-standards/ (v1.34) */
export function hostAccessOf(spec: Props): readonly HostAccess[] {
  const containers = ["initContainers", "containers", "ephemeralContainers"].flatMap((key) => recordsAt(spec, key));
  const found: readonly HostAccess[] = [
    ...(["hostNetwork", "hostPID", "hostIPC"] as const).filter((key) => spec[key] === true),
    ...containers.flatMap((container) => ofContainer(container, spec["hostNetwork"] === true)),
    ...recordsAt(spec, "volumes").flatMap((volume) => ofVolume(volume, containers)),
  ];
  return [...new Set(found)].sort();
}

function ofContainer(container: Props, inHostNetwork: boolean): HostAccess[] {
  const context = recordAt(container, "securityContext");
  const added = recordAt(context, "capabilities")["add"];
  return [
    ...(context["privileged"] === true ? (["privileged"] as const) : []),
    ...(Array.isArray(added) ? added.map((one) => `capability ${String(one)}` as const) : []),
    ...recordsAt(container, "ports").flatMap(({ hostPort, containerPort }) => {
      // The API server fills it in: pkg/apis/core/v1/defaults.go (defaultHostNetworkPorts).
      const port = Number(hostPort ?? (inHostNetwork ? containerPort : 0));
      return port > 0 ? [`hostPort ${port}` as const] : [];
    }),
  ];
}

function ofVolume(volume: Props, containers: readonly Props[]): HostAccess[] {
  const path = textAt(volume, "hostPath", "path");
  if (path === undefined) return [];
  const mounts = containers
    .flatMap((container) => recordsAt(container, "volumeMounts"))
    .filter(({ name }) => name === volume["name"]);
  const written = mounts.some(({ readOnly }) => readOnly !== true);
  const folder = posix.normalize(path).replace(/(?<=.)\/$/, "");
  return [`hostPath ${folder}${written ? "" : " read-only"}`];
}

/** The folder that an access is to, if it is to one. Its name may have blanks. */
export function hostPathIn(access: string): { readonly folder: string; readonly isReadOnly: boolean } | undefined {
  const [, folder, readOnly] = /^hostPath (.+?)( read-only)?$/.exec(access) ?? [];
  return folder === undefined ? undefined : { folder, isReadOnly: readOnly !== undefined };
}
