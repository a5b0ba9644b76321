import { claimsOf, defineService, wholeNamespace } from "@isthmus/core";
import { readsOf } from "../store-reads.ts";
import { classes } from "./classes.ts";
import { hostAccess } from "./host-access.ts";
import { keyName, providerObjects } from "./provider.ts";
import { driverRelease } from "./release.ts";
import { schema, type Args } from "./schema.ts";
import { driverHooks, workloads } from "./workloads.ts";

/**
 * Mounts values of the site's store of secrets into pods, which log in at the store as themselves.
 * Facts: https://secrets-store-csi-driver.sigs.k8s.io and https://developer.hashicorp.com/vault/docs/deploy/kubernetes/csi
 */
export const secretsStoreCsi = defineService<Args>({
  name: "secrets-store-csi",
  summary:
    "Secrets Store CSI Driver mounts values of the site's store of secrets as files, and no Secret of the cluster has them.",
  priority: "critical",
  schema,
  requires: () => ["secrets"],
  provides: ["mountedSecrets"],
  // Pods read as themselves.
  passesOn: (claimed) => readsOf(claimsOf("mountedSecrets", claimed), ({ ask }) => ask.serviceAccount),
  grants: () => ({ mountedSecrets: ({ id }) => ({ providerClass: id }) }),
  footprint: (context) => ({ workloads: workloads(context), podSecurity: "privileged", hooks: driverHooks }),
  privileges: ({ instance, namespace }) => ({
    permissions: [
      {
        subject: "vault-csi-provider",
        in: namespace,
        may: ["read Secrets"],
        why: "one, with which it tells versions of what is mounted without telling values",
      },
      {
        subject: `${chartName(instance)}-upgrade-crds`,
        in: "cluster",
        may: ["write CustomResourceDefinitions"],
        why: "it brings the driver's own kinds up to date before an upgrade",
      },
      {
        subject: `${chartName(instance)}-keep-crds`,
        in: "cluster",
        may: ["write CustomResourceDefinitions"],
        why: "it keeps those kinds from being removed with the release",
      },
    ],
    hostAccess,
  }),
  watched: wholeNamespace,
  charts: (context) => [driverRelease(context)],
  generates: ({ instance }) => [{ name: keyName(instance), kind: "password", length: 32 }],
  objects: (context) => [...providerObjects(context), ...classes(context)],
});

/** What the chart calls accounts of its hooks. */
const chartName = (instance: string): string =>
  instance.includes("secrets-store-csi-driver") ? instance : `${instance}-secrets-store-csi-driver`;
