import { entryService, generated, type ReleasePlan, type ServiceContext } from "@isthmus/core";
import { charts } from "../pins.ts";
import { accountSecrets } from "./accounts.ts";
import { consoleValues, loginSecret } from "./console.ts";
import { fingerprintsOfPartners } from "./copies-job.ts";
import { quorumOf } from "./erasure-set.ts";
import { confined, jobValues } from "./job-values.ts";
import { minioNames, storePort } from "./objects.ts";
import { erasureSetOf, type MinioArgs } from "./schema.ts";

export function release(context: ServiceContext<MinioArgs>): ReleasePlan {
  const { instance, namespace, args, needs } = context;
  const names = minioNames(instance);
  const set = erasureSetOf(context);
  const spare = Math.max(1, set.members - quorumOf(set).writeMembers);
  const { environment, marks, oidc } = consoleValues(context);
  const secrets = [...accountSecrets(context), ...loginSecret(context)];
  return {
    name: instance,
    namespace,
    chart: charts.minio,
    timeout: "10m",
    after: ["certificate", "trusted-ca", "root", "settings", ...secrets.map(({ id }) => id)].map(
      (id) => `object/${id}`,
    ),
    values: {
      fullnameOverride: instance,
      mode: "distributed",
      drivesPerNode: args.drivesPerMember,
      pools: 1,
      existingSecret: names.root,
      // Servers read it at their start only.
      podAnnotations: {
        "isthmus.dev/root": generated(names.root, "fingerprint"),
        ...fingerprintsOfPartners(context),
        ...marks,
      },
      tls: { enabled: true, certSecret: names.tls, publicCrt: "tls.crt", privateKey: "tls.key" },
      trustedCertsSecret: names.trusted,
      persistence: { enabled: true },
      service: { ...entryService(args.reach, instance, needs), port: String(storePort) },
      environment: { MINIO_STORAGE_CLASS_STANDARD: `EC:${set.parity}`, ...environment },
      ...(oidc && { oidc }),
      podDisruptionBudget: { enabled: true, maxUnavailable: spare },
      containerSecurityContext: confined,
      // The lists replace the chart's own, which has a user with a known password.
      ...jobValues(context),
    },
    pods: {
      server: {
        replicas: "replicas",
        requests: "resources.requests",
        limits: "resources.limits",
        affinity: "affinity",
        tolerations: "tolerations",
        priority: "priorityClassName",
        storageSize: "persistence.size",
        storageClass: "persistence.storageClass",
      },
    },
  };
}
