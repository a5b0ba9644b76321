import { defineService } from "@isthmus/core";
import { alerts } from "./alerts.ts";
import { dashboard } from "./dashboard.ts";
import { conflicts } from "./conflicts.ts";
import { permissions } from "./privileges.ts";
import { readsFor, secretOf } from "./readers.ts";
import { externalSecretsRelease } from "./release.ts";
import { schema, type Args } from "./schema.ts";
import { storeObjects } from "./stores.ts";
import { workloads } from "./workloads.ts";

/**
 * Copies values out of the site's store of secrets into Kubernetes Secrets. Each claim has a ServiceAccount and a role at the store, and so reads the
 * folder that it names, and nothing else. Facts: https://external-secrets.io/v2.9.0/provider/hashicorp-vault/
 */
export const externalSecrets = defineService<Args>({
  name: "external-secrets",
  summary: "External Secrets Operator keeps Kubernetes Secrets like entries of the site's store of secrets.",
  priority: "high",
  schema,
  requires: () => ["secrets", "certificates"],
  provides: ["syncedSecrets"],
  passesOn: (claimed) => readsFor(claimed),
  check: conflicts,
  grants: () => ({ syncedSecrets: (claim) => ({ secret: secretOf(claim) }) }),
  alerts: () => alerts,
  dashboard,
  footprint: (context) => ({ workloads: workloads(context), podSecurity: "restricted" }),
  privileges: (context) => ({ permissions: permissions(context) }),
  charts: (context) => [externalSecretsRelease(context)],
  objects: storeObjects,
});
