import { getAt, mayRunOn, type Manifest, type Node, type Opening, type Origin } from "@isthmus/core";
import type { ServicePlan } from "./service-plans.ts";

/** Pods in the network of their host, and the ports that they have there. */
export interface OnHosts {
  readonly ports: readonly number[];
  readonly runsOn: (node: Node) => boolean;
  /** A person's own: people reach it, and it may look for their devices. */
  readonly ofPeople: boolean;
}

/** What services listen on at the addresses of nodes, as they state it, or as the manifests of a person's application do. */
export function onHosts(service: ServicePlan): readonly OnHosts[] {
  const ofPeople = service.traits?.openOnHosts === true;
  const runsOn = (pods: string) => (node: Node) => {
    const workload = service.footprint.workloads.find(({ name }) => name === pods);
    return workload === undefined || mayRunOn(workload, node);
  };
  const stated = service.privileges.hostAccess ?? [];
  const inNetwork = new Set(stated.filter(({ has }) => has.includes("hostNetwork")).map(({ pods }) => pods));
  return [...inNetwork].map((pods) => ({
    ports: [
      ...stated.filter((one) => one.pods === pods).flatMap(({ has }) => has.flatMap(portOf)),
      ...service.objects.flatMap(({ manifest }) => (manifest.metadata.name === pods ? containerPorts(manifest) : [])),
    ],
    runsOn: runsOn(pods),
    ofPeople,
  }));
}

/** Ports that nodes forward to pods with a network of their own. */
export const forwardedHostPorts = ({ privileges }: ServicePlan): readonly number[] => {
  const stated = privileges.hostAccess ?? [];
  const inNetwork = stated.filter(({ has }) => has.includes("hostNetwork")).map(({ pods }) => pods);
  return stated.filter(({ pods }) => !inNetwork.includes(pods)).flatMap(({ has }) => has.flatMap(portOf));
};

function portOf(access: string): readonly number[] {
  const [, port] = /^hostPort (\d+)$/.exec(access) ?? [];
  return port === undefined ? [] : [Number(port)];
}

/** https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/#ports: with `hostNetwork` they are those of the host. */
function containerPorts(manifest: Manifest): readonly number[] {
  const containers = (getAt(manifest, "spec.template.spec.containers") ?? []) as readonly {
    readonly ports?: readonly { readonly containerPort: number }[];
  }[];
  return containers.flatMap(({ ports = [] }) => ports.map(({ containerPort }) => containerPort));
}

/** A port whose protocol is not stated. */
export const eitherProtocol = (port: number, from: readonly Origin[]): readonly Opening[] =>
  (["tcp", "udp"] as const).map((protocol) => ({ port, protocol, from }));
