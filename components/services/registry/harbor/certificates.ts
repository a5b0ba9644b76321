import { entryAddresses, servingCertificate, type ObjectPlan } from "@isthmus/core";
import { claimed, secretsOf, serversOf } from "./names.ts";
import type { Context } from "./schema.ts";

/**
 * Its servers read their certificate when they start, and never again: ListenAndServeTLS in https://github.com/goharbor/harbor/tree/v2.15.1/src.
 * So it is renewed each year, and good for four more.
 */
const lifetime = { duration: "43800h", renewBefore: "35040h" } as const;

export const certificates = (context: Context): readonly ObjectPlan[] => [
  ofServers(context),
  ofTokens(context),
  ...forReplicas(context),
];

/** What the gate shows them. */
function forReplicas(context: Context): ObjectPlan[] {
  const {
    namespace,
    args: { replication },
  } = context;
  if (replication === undefined) return [];
  const plan = servingCertificate(context, {
    id: "replication-certificate",
    name: secretsOf(context).replicationTls,
    servers: [{ service: claimed(context).replication, namespace }],
    dnsNames: [replication.hostName],
    ipAddresses: entryAddresses(replication.reach),
  });
  return [withSpec(plan, lifetime)];
}

function ofServers(context: Context): ObjectPlan {
  const { namespace } = context;
  const plan = servingCertificate(context, {
    name: secretsOf(context).tls,
    servers: serversOf(context).map((service) => ({ service, namespace })),
    // Core asks itself by these, too: templates/internal/auto-tls.yaml of the chart.
    dnsNames: ["localhost"],
    ipAddresses: ["127.0.0.1"],
  });
  return withSpec(plan, lifetime);
}

/**
 * With its key core signs what it lets people do, as RS256: https://github.com/goharbor/harbor/blob/v2.15.1/src/pkg/token/options.go. Nobody
 * looks at the certificate. Pods that differ in the key would refuse one another's word: it stays the same.
 */
function ofTokens(context: Context): ObjectPlan {
  const plan = servingCertificate(context, {
    id: "tokens",
    name: secretsOf(context).tokens,
    servers: [],
    dnsNames: [secretsOf(context).tokens],
    ipAddresses: [],
  });
  return withSpec(plan, {
    ...lifetime,
    privateKey: { algorithm: "RSA", size: 2048, rotationPolicy: "Never" },
  });
}

const withSpec = (plan: ObjectPlan, changes: object): ObjectPlan => ({
  ...plan,
  manifest: { ...plan.manifest, spec: { ...(plan.manifest["spec"] as object), ...changes } },
});
