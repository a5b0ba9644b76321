import { kubernetesKind, subject, type PolicyResource } from "../../resource.ts";
import { defineRule, fail, notApplicable, unknown, type Outcome } from "../../rule.ts";
import type { StackView } from "../../stack-view.ts";
import { mayRunPods, podsIn } from "../../subjects/pods.ts";
import {
  addressesOf,
  forwardedAddresses,
  isPublicAddress,
  isPublicIngress,
  podsBehind,
  portsOnNodes,
  publicNodes,
  unknownIngresses,
} from "../../subjects/reach.ts";
import { firstUnknown } from "../../walk.ts";

export const onlyIngressPublic = defineRule({
  id: "only-ingress-public",
  summary:
    "The internet reaches the public ingress and nothing beside it: no other load balancer, and no port of a node.",
  severity: "critical",
  enforcement: "mandatory",
  fix: "Give the Service a private address, or make it one of type ClusterIP and claim a route of the public ingress in `services.NAME.claims`: there, whoever comes meets TLS, a login and a rate limit.",
  docs: "https://kubernetes.io/docs/concepts/services-networking/service/#publishing-services-service-types",
  scope: "stack",
  objectsOnly: true,
  applies: mayRunPods,
  check: (resource, { stack }) => {
    const isService = kubernetesKind(resource) === "Service";
    const pods = isService ? podsBehind(resource, stack) : podsIn(resource);
    if (!isService && pods.length === 0) return [notApplicable("nobody can connect to it")];
    const { spec, metadata } = resource.props;
    const open = firstUnknown("spec", spec) ?? firstUnknown("metadata", metadata);
    if (isService && open !== undefined) return [unknown(open)];
    if (isPublicIngress(resource, pods, stack)) return [notApplicable("it is the ingress")];
    return [...(isService ? atAddresses(resource, stack) : []), ...onNodes(resource, stack)];
  },
});

function atAddresses(service: PolicyResource, stack: StackView): readonly Outcome[] {
  const forwarded = stack.once(forwardedAddresses);
  return addressesOf(service).flatMap((address): Outcome[] => {
    const isOpen = isPublicAddress(address);
    if (!isOpen && !forwarded.includes(address)) return stack.once(unknownIngresses).map(unknown);
    const way = isOpen ? "" : ", where the router sends what comes for the ingress";
    const fix = `Set another address than ${address}, or \`type: ClusterIP\`.`;
    return [fail(`${subject(service)} answers the internet at ${address}${way}`, fix, { part: address })];
  });
}

function onNodes(resource: PolicyResource, stack: StackView): readonly Outcome[] {
  const { known, unknown: open } = stack.once(publicNodes);
  const ports = portsOnNodes(resource);
  if (ports.length === 0) return [];
  if (known.length === 0) return open.length === 0 ? [] : [unknown(`the address of ${open.join(", ")}`)];
  const opened = `${ports.length === 1 ? "port" : "ports"} ${ports.join(", ")}`;
  const problem = `${subject(resource)} opens ${opened} on nodes with addresses of the internet: ${known.join(", ")}`;
  const fix = "Remove `hostPort` or `nodePort`, and lead a route of the ingress there.";
  return [fail(problem, fix, { part: "ports of nodes" })];
}
