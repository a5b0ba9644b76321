import { kubernetesKind, recordAt, recordsAt, subject } from "../../resource.ts";
import { defineRule, fail, notApplicable, notSeen, pass, unknown, type Outcome } from "../../rule.ts";
import { spokenAt } from "../../subjects/protocols.ts";
import { podsBehind, unknownPodsBeside } from "../../subjects/reach.ts";
import { firstUnknown } from "../../walk.ts";

export const exposedPortOverTls = defineRule({
  id: "exposed-port-over-tls",
  summary: "What is reached past the ingress, at an address or a port of its own, speaks TLS.",
  severity: "medium",
  enforcement: "advisory",
  fix: "Claim a route in `services.NAME.claims` (`ingress/private`), which has a certificate, and make the Service one of type ClusterIP; or let the program itself speak HTTPS.",
  docs: "https://kubernetes.io/docs/concepts/services-networking/service/#publishing-services-service-types",
  scope: "stack",
  objectsOnly: true,
  applies: (resource) => kubernetesKind(resource) === "Service",
  check: (resource, { stack }) => {
    const spec = recordAt(resource.props, "spec");
    const open = firstUnknown("spec", resource.props["spec"]);
    if (open !== undefined) return [unknown(open)];
    if (!["LoadBalancer", "NodePort"].includes(String(spec["type"])))
      return [notApplicable("only the cluster reaches it")];
    const pods = podsBehind(resource, stack);
    const hidden = unknownPodsBeside(resource, stack);
    return recordsAt(spec, "ports").map((port): Outcome => {
      const spoken = spokenAt(port, pods);
      const at = `port ${Number(port["port"])}`;
      if (spoken !== "http" && hidden !== undefined) return unknown(hidden);
      if (spoken === "not said") return notSeen(`nobody says what is spoken at ${at} of ${subject(resource)}`);
      if (spoken === "unknown") return unknown(`what is spoken at ${at} of ${subject(resource)}`);
      if (spoken !== "http") return pass;
      const problem = `${subject(resource)} serves plain HTTP at ${at}: whoever is in the same network reads its passwords and sessions`;
      return fail(problem, "Lead a route of the private ingress to it, and set `type: ClusterIP`.", { part: at });
    });
  },
});
