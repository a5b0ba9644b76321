import { confined, generated, opaqueSecret, type Manifest, type ObjectPlan } from "@isthmus/core";
import { images } from "../pins.ts";
import { providersFolder } from "./host-access.ts";
import type { Context } from "./schema.ts";
import { providerLabels } from "./workloads.ts";

const name = "vault-csi-provider";
const authority = "vault-authority";
const folder = "/vault/authority";
/** Of what it tells versions with. */
export const keyName = (instance: string): string => `${instance}-key`;

/** Where the provider finds who signed the store's certificate. */
export const authorityFile = `${folder}/ca.crt`;

/**
 * What the driver asks for values of a store that speaks Vault's API. The Vault chart has it, too, with the right to make tokens for every
 * ServiceAccount: https://github.com/hashicorp/vault-helm/blob/v0.34.1/templates/csi-clusterrole.yaml
 */
export function providerObjects(context: Context): ObjectPlan[] {
  const { namespace, needs, instance, from } = context;
  const { ca } = needs.get("secrets");
  const metadata = { name, namespace };
  const rbac = "rbac.authorization.k8s.io";
  const plain: Readonly<Record<string, Manifest>> = {
    account: { apiVersion: "v1", kind: "ServiceAccount", metadata },
    role: {
      apiVersion: `${rbac}/v1`,
      kind: "Role",
      metadata,
      rules: [{ apiGroups: [""], resources: ["secrets"], resourceNames: [name], verbs: ["get"] }],
    },
    binding: {
      apiVersion: `${rbac}/v1`,
      kind: "RoleBinding",
      metadata,
      roleRef: { apiGroup: rbac, kind: "Role", name },
      subjects: [{ kind: "ServiceAccount", name, namespace }],
    },
    ...(ca === undefined
      ? {}
      : {
          authority: {
            apiVersion: "v1",
            kind: "ConfigMap",
            metadata: { name: authority, namespace },
            data: { "ca.crt": ca },
          },
        }),
  };
  const before = Object.entries(plain).map(([id, manifest]) => ({ id: `provider-${id}`, from, manifest }));
  // With it, versions of what is mounted are told without telling values: https://github.com/hashicorp/vault-csi-provider/blob/v1.7.4/internal/hmac/hmac.go
  const key = opaqueSecret(context, {
    id: "provider-key",
    name,
    data: { key: generated(keyName(instance), "password") },
  });
  return [
    ...before,
    key,
    daemonSet(
      context,
      [...before, key].map(({ id }) => `object/${id}`),
    ),
  ];
}

function daemonSet({ instance, namespace, needs, from }: Context, after: readonly string[]): ObjectPlan {
  const labels = providerLabels(instance);
  const hasAuthority = needs.get("secrets").ca !== undefined;
  const pod = "spec.template.spec";
  return {
    id: "provider",
    from,
    after,
    pods: {
      provider: {
        requests: `${pod}.containers.0.resources.requests`,
        limits: `${pod}.containers.0.resources.limits`,
        affinity: `${pod}.affinity`,
        tolerations: `${pod}.tolerations`,
        priority: `${pod}.priorityClassName`,
      },
    },
    manifest: {
      apiVersion: "apps/v1",
      kind: "DaemonSet",
      metadata: { name, namespace, labels },
      spec: {
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: providerPod(hasAuthority) },
      },
    },
  };
}

function providerPod(hasAuthority: boolean) {
  const health = { httpGet: { path: "/health/ready", port: 8080 } };
  return {
    serviceAccountName: name,
    // The folder of its socket belongs to root.
    securityContext: { runAsUser: 0, seccompProfile: { type: "RuntimeDefault" } },
    containers: [
      {
        name,
        image: images.vaultCsiProvider,
        args: ["--endpoint=/provider/vault.sock", `--hmac-secret-name=${name}`],
        readinessProbe: health,
        livenessProbe: health,
        securityContext: confined,
        volumeMounts: [
          { name: "providers", mountPath: "/provider" },
          ...(hasAuthority ? [{ name: "authority", mountPath: folder, readOnly: true }] : []),
        ],
      },
    ],
    volumes: [
      {
        name: "providers",
        hostPath: { path: providersFolder, type: "DirectoryOrCreate" },
      },
      ...(hasAuthority ? [{ name: "authority", configMap: { name: authority } }] : []),
    ],
  };
}
