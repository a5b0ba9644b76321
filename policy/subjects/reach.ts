import { familyOf, isPrivateAddress, isUnknown } from "@isthmus/core";
import {
  namespaceOf,
  recordAt,
  recordsAt,
  serviceType,
  siteType,
  subject,
  textAt,
  textsAt,
  type PolicyResource,
  type Props,
} from "../resource.ts";
import { serviceOf, type StackView } from "../stack-view.ts";
import { unknownPart } from "../unknown-parts.ts";
import { hostAccessOf } from "./host-access.ts";
import { allPods, podsIn, type Pod } from "./pods.ts";

/** Nodes that the internet reaches, by their names; and those of which only the deployment knows it. */
export function publicNodes(stack: StackView): {
  readonly known: readonly string[];
  readonly unknown: readonly string[];
} {
  const nodes = stack.ofType(siteType).flatMap(({ props }) => recordsAt(props, "topology", "nodes"));
  const named = (isMeant: (address: string) => boolean): readonly string[] =>
    nodes.filter((node) => isMeant(textAt(node, "address") ?? "")).map((node) => textAt(node, "name") ?? "?");
  const hidden = stack.ofType(siteType).filter((site) => unknownPart(site, ["topology.nodes.*"]) !== undefined);
  return {
    known: named(isPublicAddress),
    unknown: [...named(isUnknown), ...hidden.map(({ name }) => `the nodes of ${name}`)],
  };
}

/** Where routers send what comes from the internet: the addresses of the public ingress. */
export const forwardedAddresses = (stack: StackView): readonly string[] =>
  stack.ofType(serviceType).flatMap(({ props }) => textsAt(props, "offers", "ingress/public", "addresses"));

/** Where those addresses would stand, as far as they are not known yet. */
export const unknownIngresses = (stack: StackView): readonly string[] =>
  stack.ofType(serviceType).flatMap((service) => {
    const part = unknownPart(service, ["offers.ingress/public.addresses.*"]);
    return part === undefined ? [] : [`${part} of ${service.name}`];
  });

export const isPublicAddress = (text: string): boolean => familyOf(text) !== undefined && !isPrivateAddress(text);

/** The addresses that a Service asks for: load balancers read them from annotations, each under a name of its own. */
export function addressesOf({ props }: PolicyResource): readonly string[] {
  const spec = recordAt(props, "spec");
  const annotations = Object.values(recordAt(props, "metadata", "annotations"));
  const said = [spec["loadBalancerIP"], ...annotations].flatMap((text) =>
    typeof text === "string" ? text.split(/\s*,\s*/) : [],
  );
  return [...said, ...textsAt(spec, "externalIPs")].filter((text) => familyOf(text) !== undefined);
}

/** The pods that a Service leads to. */
export function podsBehind(service: PolicyResource, stack: StackView): readonly Pod[] {
  const selector = Object.entries(recordAt(service.props, "spec", "selector"));
  return stack
    .once(allPods)
    .filter(
      ({ labels, resource }) =>
        selector.length > 0 &&
        namespaceOf(resource) === namespaceOf(service) &&
        selector.every(([key, value]) => labels[key] === value),
    );
}

/** The first part that is not known yet of an object in a Service's namespace, if it may hide pods or how they are spoken to. */
export const unknownPodsBeside = (service: PolicyResource, stack: StackView): string | undefined =>
  stack.once(unknownPods).find(({ namespace }) => namespace === namespaceOf(service))?.part;

const ofPods = ["args", "ports.*", "readinessProbe.httpGet", "livenessProbe.httpGet", "startupProbe.httpGet"].map(
  (key) => `spec.template.spec.containers.*.${key}`,
);

const unknownPods = (stack: StackView) =>
  ["Deployment", "StatefulSet", "DaemonSet"].flatMap(stack.ofKind).flatMap((object) => {
    const part = unknownPart(object, ofPods);
    return part === undefined ? [] : [{ namespace: namespaceOf(object), part: `${subject(object)}: ${part}` }];
  });

/** Ports that a Service or the pods of an object have on every node. */
export function portsOnNodes(object: PolicyResource): readonly string[] {
  const { type, allocateLoadBalancerNodePorts, ports } = recordAt(object.props, "spec");
  // A load balancer's Service has them, too, unless it says otherwise.
  if (type === "NodePort" || (type === "LoadBalancer" && allocateLoadBalancerNodePorts !== false))
    return recordsAt({ ports }, "ports").map((port) => String(port["nodePort"] ?? port["port"]));
  const access = podsIn(object).flatMap(({ spec }) => hostAccessOf(spec));
  return access.filter((one) => one.startsWith("hostPort ")).map((one) => one.slice("hostPort ".length));
}

/** Arguments by which Traefik, NGINX and HAProxy serve Ingress objects. */
const ofIngresses = /^--(providers\.kubernetes|ingress[-.]class|controller-class)/i;

/** Whether something belongs to the ingress by which the internet comes in. */
export function isPublicIngress(resource: PolicyResource, pods: readonly Pod[], stack: StackView): boolean {
  const service = serviceOf(resource, stack);
  if (service !== undefined) return "ingress/public" in recordAt(service.props, "offers");
  return pods.some(({ containers }) => containers.some(({ spec }) => servesIngresses(spec)));
}

const servesIngresses = (container: Props): boolean =>
  [...textsAt(container, "command"), ...textsAt(container, "args")].some((word) => ofIngresses.test(word));
