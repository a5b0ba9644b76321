import { below, type ClaimContext } from "@isthmus/core";
import { images } from "../pins.ts";
import type { Process } from "./app.ts";

const domain = "isthmus.dev";

/** The extended resource by which a pod asks for the device of its app. */
export const deviceResource = (instance: string): string => `${domain}/${instance}-device`;

/**
 * A container opens a device only if it is privileged, or if a device plugin hands it over. The plugin takes the privileges, so that the
 * app, which faces the network, needs none: https://github.com/squat/generic-device-plugin/tree/179b1fee (README.md, manifests/)
 */
export function withDevicePlugin({ instance, from }: ClaimContext<unknown>, process: Process): readonly Process[] {
  if (process.device === undefined) return [process];
  const { path, mountPath = path, nodes: labels } = process.device;
  const nodes = Object.entries(labels).map(([key, value]) => ({
    key,
    values: [value],
    from: below(from, "device", "nodes", key),
  }));
  const device = { name: `${instance}-device`, groups: [{ paths: [{ path, mountPath }] }] };
  const plugin: Process = {
    name: "device-plugin",
    image: images.devicePlugin,
    replicas: "perNode",
    args: ["--domain", domain, "--device", JSON.stringify(device), "--listen", "127.0.0.1:8080"],
    user: "root",
    resources: { memory: "24Mi", cpu: "10m" },
    nodes,
    host: {
      privileged: true,
      folders: ["/dev", "/var/lib/kubelet/device-plugins"],
      why: "it offers one device to the kubelet, so that the app itself needs no privileges",
    },
  };
  return [plugin, { ...process, nodes }];
}
