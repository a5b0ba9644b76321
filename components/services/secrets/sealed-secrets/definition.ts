import { defineService, unique, wholeNamespace, type ServiceContext } from "@isthmus/core";
import { keyOf, keySecrets, newestKey } from "./keys.ts";
import { sealedSecretsRelease } from "./release.ts";
import { schema, type Args, type Context } from "./schema.ts";

/** Namespaces whose SealedSecrets are opened: its own, those of who claims it, and those that a person names. */
const namespacesOf = ({ namespace, args, claimed }: Context): readonly string[] =>
  unique([namespace, ...claimed("sealedSecrets").map(({ by }) => by.namespace), ...args.namespaces]);

/**
 * Opens SealedSecrets. Its keys are made by this program and kept in the state, so that a cluster that is built again opens what was sealed for the
 * former one. Facts: https://github.com/bitnami-labs/sealed-secrets/blob/v0.36.6/README.md
 */
export const sealedSecrets = defineService<Args>({
  name: "sealed-secrets",
  summary: "Sealed Secrets opens Secrets that stand encrypted in Git; its keys outlive the cluster.",
  priority: "high",
  schema,
  requires: () => [],
  provides: ["sealedSecrets"],
  footprint: ({ instance, site }) => ({
    workloads: [
      {
        name: "controller",
        controller: "Deployment",
        members: { perSite: { [site.name]: 1 } },
        selector: { "app.kubernetes.io/name": "sealed-secrets", "app.kubernetes.io/instance": instance },
        requests: { memory: "48Mi", cpu: "10m" },
        limits: { memory: "256Mi" },
        architectures: ["amd64", "arm64"],
        uses: [],
        // Secrets that it opened once stay without it.
        reads: { kind: "nothing" },
        writes: { kind: "any" },
        restarts: { by: "itself", within: "2m" },
        runsOn: { required: [], preferred: [], tolerations: [], spread: [] },
        reaches: [],
        admits: [{ port: 8081, from: ["metrics"] }],
      },
    ],
    podSecurity: "restricted",
  }),
  privileges: (context) => ({
    permissions: namespacesOf(context).map((where) => ({
      subject: `${context.namespace}/${context.instance}`,
      in: where,
      may: ["read Secrets", "write Secrets"],
      why: "it makes a Secret of each SealedSecret of this namespace, and mends it when somebody changes it",
    })),
  }),
  generates: (context) =>
    context.args.keys.map((key) => ({
      name: keyOf(context, key),
      kind: "sealingKey",
      commonName: `Isthmus ${context.site.name} sealed secrets ${key}`,
    })),
  watched: wholeNamespace,
  charts: (context) => [sealedSecretsRelease(context, namespacesOf(context))],
  objects: keySecrets,
  outputs: (context) => ({ sealingCertificate: newestKey(context).certificate }),
  afterwards,
});

function afterwards({ site }: Pick<ServiceContext<Args>, "site">): string[] {
  const certificate = `sealing-${site.name}.pem`;
  return [
    `pulumi stack output -s ${site.name} sealingCertificate >${certificate}   # whoever has it can seal, without the cluster`,
    `kubeseal --cert ${certificate} --format yaml <secret.yaml >apps/APPLICATION/sealed.yaml   # for the namespace and the name in secret.yaml, which stays out of Git`,
  ];
}
