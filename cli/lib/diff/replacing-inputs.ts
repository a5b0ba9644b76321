/** Inputs that a provider cannot change in place; `any`: there is none that it can. */
export type Replacing = readonly string[] | "any";

/**
 * Of each type that the program registers, beside objects of Kubernetes.
 * https://github.com/bpg/terraform-provider-proxmox, which is wrapped as proxmoxve: `ForceNew` and `RequiresReplace` of its schemas;
 * https://github.com/hashicorp/terraform-provider-random and terraform-provider-tls: all of theirs;
 * https://github.com/pulumi/pulumi-kubernetes: provider/pkg/provider/provider.go (`DiffConfig`) and helm_release.go
 */
const ofTypes: Readonly<Record<string, Replacing>> = {
  "proxmoxve:index/vmLegacy:VmLegacy": ["vmId", "amdSev", "clone", "disks.*.fileId"],
  "proxmoxve:index/fileLegacy:FileLegacy": [
    "contentType",
    "datastoreId",
    "fileMode",
    "nodeName",
    "sourceFile",
    "sourceRaw",
  ],
  "proxmoxve:download/file:File": [
    "nodeName",
    "datastoreId",
    "contentType",
    "url",
    "fileName",
    "checksum",
    "checksumAlgorithm",
    "decompressionAlgorithm",
  ],
  "proxmoxve:backup/job:Job": ["resourceId"],
  "proxmoxve:index/haresource:Haresource": [],
  "proxmoxve:index/harule:Harule": ["rule", "type"],
  "proxmoxve:firewall/rulesLegacy:RulesLegacy": [],
  "proxmoxve:firewall/optionsLegacy:OptionsLegacy": [],
  "random:index/randomPassword:RandomPassword": "any",
  "tls:index/privateKey:PrivateKey": "any",
  "tls:index/selfSignedCert:SelfSignedCert": "any",
  "kubernetes:helm.sh/v3:Release": ["name", "namespace"],
  "pulumi:providers:kubernetes": ["clusterIdentifier"],
  "pulumi:providers:proxmoxve": [],
  "pulumi:providers:command": [],
  "pulumi:index:Stash": [],
  "command:local:Command": [],
  "command:remote:Command": [],
};

/**
 * Objects have a name and a namespace for life, and some kinds more than that: `forceNew` in provider/pkg/provider/diff.go of
 * pulumi-kubernetes. Secrets and ConfigMaps change in place, as the program asks for it.
 */
const ofKinds: Readonly<Record<string, readonly string[]>> = {
  "apps/v1:DaemonSet": ["spec.selector"],
  "apps/v1:Deployment": ["spec.selector"],
  "apps/v1:StatefulSet": [
    "spec.podManagementPolicy",
    "spec.revisionHistoryLimit",
    "spec.selector",
    "spec.serviceName",
    "spec.volumeClaimTemplates",
  ],
  "batch/v1:Job": ["spec.completions", "spec.parallelism", "spec.selector", "spec.template"],
  "core/v1:PersistentVolumeClaim": ["spec.accessModes", "spec.selector", "spec.storageClassName", "spec.volumeName"],
  "core/v1:ResourceQuota": ["spec.scopes"],
  "core/v1:Secret": ["type"],
  "core/v1:Service": ["spec.clusterIP"],
  "rbac.authorization.k8s.io/v1:ClusterRoleBinding": ["roleRef"],
  "rbac.authorization.k8s.io/v1:RoleBinding": ["roleRef"],
  "storage.k8s.io/v1:StorageClass": ["parameters", "provisioner"],
};

/** Most of what these have cannot change, and some of it can. */
const notListed: readonly string[] = ["core/v1:Pod", "core/v1:PersistentVolume"];

/** Paths of inputs whose change replaces a resource of this type. Undefined: only the engine knows. */
export function replacingInputs(type: string): Replacing | undefined {
  if (Object.hasOwn(ofTypes, type)) return ofTypes[type];
  const kind = /^kubernetes:(.+)$/.exec(type)?.[1];
  if (kind === undefined || notListed.includes(kind)) return undefined;
  return ["metadata.name", "metadata.namespace", ...(ofKinds[kind] ?? [])];
}
