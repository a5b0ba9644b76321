import {
  capabilityNames,
  getAt,
  hashOf,
  keyText,
  mayRunOn,
  membersAt,
  unique,
  type Finding,
  type SiteFacts,
  type Workload,
} from "@isthmus/core";
import { isSingle } from "../bindings.ts";
import { defineRule } from "../rules.ts";
import type { ServicePlan } from "../service-plans.ts";

const hostPortTwiceRule = defineRule({
  id: "host-port-twice",
  severity: "high",
  summary: "Pods that listen on the same port of their nodes have enough nodes to avoid each other.",
  fix: "Give one of them another `port`, or other nodes with `placement`.",
  docs: "docs/guide/apps.md#devices-and-the-nodes-network",
});

/** The scheduler never puts two pods with one host port on a node, so the later one would wait for ever. */
export function checkHostPorts(services: readonly ServicePlan[], site: SiteFacts): Finding[] {
  const listeners = services.flatMap((service) =>
    service.footprint.workloads.flatMap((workload) =>
      hostPortsOf(service, workload).map((port) => {
        const nodes = site.topology.nodes.filter((node) => mayRunOn(workload, node)).map(({ name }) => name);
        // Too few nodes for one workload alone is another rule's finding.
        return { service, port, nodes, pods: Math.min(membersAt(workload, site.name) ?? Infinity, nodes.length) };
      }),
    ),
  );
  return listeners.flatMap((one, index) => {
    const rival = listeners
      .slice(0, index)
      .find(({ port, pods, nodes }) => port === one.port && pods + one.pods > unique([...nodes, ...one.nodes]).length);
    if (rival === undefined || excludeEachOther(one.service, rival.service)) return [];
    const both = one.nodes.filter((node) => rival.nodes.includes(node)).join(", ");
    return {
      rule: hostPortTwiceRule.id,
      at: one.service.from,
      problem: `${one.service.instance} and ${rival.service.instance} both need port ${one.port} on ${both}`,
      fix: `give ${keyText(one.service.from)} or ${keyText(rival.service.from)} another port or other nodes`,
    };
  });
}

/** That one of them has to go is another rule's finding. */
const excludeEachOther = (one: ServicePlan, other: ServicePlan): boolean =>
  one !== other && capabilityNames.some((name) => isSingle(name) && name in one.offers && name in other.offers);

interface Container {
  readonly ports?: readonly {
    readonly containerPort: number;
    readonly hostPort?: number;
    readonly protocol?: string;
  }[];
}

/** As `53/UDP`: from the manifest, or for the pods of a chart from what the service states. */
function hostPortsOf({ objects, privileges: { hostAccess = [] } }: ServicePlan, workload: Workload): readonly string[] {
  if (hostAccess.length === 0) return [];
  const controller = objects.find(
    ({ manifest }) =>
      manifest.kind === workload.controller &&
      hashOf(getAt(manifest, "spec.selector.matchLabels") ?? {}) === hashOf(workload.selector),
  );
  const pod = getAt(controller, "manifest.spec.template.spec");
  if (pod === undefined) {
    const stated = hostAccess.filter(({ pods }) => pods === workload.name).flatMap(({ has }) => has);
    return unique(stated.flatMap((access) => /^hostPort (\d+)$/.exec(access)?.[1] ?? [])).map((port) => `${port}/TCP`);
  }
  return ((getAt(pod, "containers") ?? []) as readonly Container[])
    .flatMap(({ ports = [] }) => ports)
    .flatMap(({ containerPort, hostPort, protocol = "TCP" }) => {
      const port = getAt(pod, "hostNetwork") === true ? containerPort : hostPort;
      return port === undefined ? [] : `${port}/${protocol}`;
    });
}
