import { type ObjectPlan } from "@isthmus/core";
import { namespacesOf } from "./routes.ts";
import type { Context } from "./schema.ts";

/** Of the pod and the Ingress that answer an HTTP-01 challenge: https://github.com/cert-manager/cert-manager/tree/v1.21.1/pkg/issuer/acme/http */
export const solverLabel = "acme.cert-manager.io/http01-solver";
const solverPort = 8089;

/** Zones whose HTTP-01 challenges arrive at this instance. */
export function challengeZones({ instance, args, needs }: Context): readonly string[] {
  const { http01 } = needs.get("certificates");
  return args.exposure === "public" && args.tunnel === undefined && http01?.ingress === instance ? http01.zones : [];
}

export const answersChallenges = (context: Context): boolean => challengeZones(context).length > 0;

/** A solver runs beside its Certificate, in a namespace that denies by default. */
export function solverPolicies(context: Context): ObjectPlan[] {
  if (!answersChallenges(context)) return [];
  const traefik = { namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": context.namespace } } };
  return namespacesOf(context).map((namespace) => ({
    id: `${namespace}-solvers`,
    from: context.from,
    manifest: {
      apiVersion: "networking.k8s.io/v1",
      kind: "NetworkPolicy",
      metadata: { name: `isthmus-${context.instance}-solvers`, namespace },
      spec: {
        podSelector: { matchLabels: { [solverLabel]: "true" } },
        policyTypes: ["Ingress"],
        ingress: [{ from: [traefik], ports: [{ protocol: "TCP", port: solverPort }] }],
      },
    },
  }));
}
