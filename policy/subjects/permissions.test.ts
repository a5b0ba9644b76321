/** The ways to more rights of https://kubernetes.io/docs/concepts/security/rbac-good-practices/, by each verb on each resource. */
import assert from "node:assert/strict";
import { builtInRoles, permissionsOf } from "./permissions.ts";

const write = "create update patch";
const rbac = "rbac.authorization.k8s.io";
const certificates = "certificates.k8s.io";
const admission = ["validating", "mutating"].flatMap((kind) =>
  ["webhookconfigurations", "admissionpolicies", "admissionpolicybindings"].map((what) => `${kind}${what}`),
);

/** The permission, the verbs that give it, their group and resources. */
type Way = readonly [string, string, string, string];

const inNamespaces: readonly Way[] = [
  ["read Secrets", "get list watch", "", "secrets"],
  ["write Secrets", write, "", "secrets"],
  ["write workloads", write, "", "pods replicationcontrollers podtemplates pods/ephemeralcontainers"],
  ["write workloads", write, "apps", "deployments statefulsets daemonsets replicasets"],
  ["write workloads", write, "batch", "jobs cronjobs"],
  ["exec into pods", "create get", "", "pods/exec pods/attach pods/portforward"],
  ["write RBAC", write, rbac, "roles clusterroles rolebindings clusterrolebindings"],
  ["escalate", "escalate", rbac, "roles clusterroles"],
  ["bind", "bind", rbac, "roles clusterroles"],
  ["impersonate", "impersonate", "", "users groups serviceaccounts"],
  ["request tokens", "create", "", "serviceaccounts/token"],
  ["write namespaces", "update patch", "", "namespaces"],
];
const ofTheCluster: readonly Way[] = [
  ["write PersistentVolumes", write, "", "persistentvolumes"],
  ["write nodes", `${write} delete`, "", "nodes"],
  ["nodes/proxy", `get ${write}`, "", "nodes/proxy"],
  ["impersonate", "impersonate", "authentication.k8s.io", "userextras uids"],
  ["issue certificates", "update patch", certificates, "certificatesigningrequests/approval"],
  ["issue certificates", "approve sign", certificates, "signers"],
  ["write admission", write, "admissionregistration.k8s.io", admission.join(" ")],
  ["write CustomResourceDefinitions", write, "apiextensions.k8s.io", "customresourcedefinitions"],
  ["write APIServices", write, "apiregistration.k8s.io", "apiservices"],
];

describe("permissions that matter", () => {
  it("come with each of their verbs on each of their resources; by a RoleBinding only those of a namespace", () => {
    for (const way of [...inNamespaces, ...ofTheCluster]) {
      const [permission, verbs, group, resources] = way;
      const rules = verbs
        .split(" ")
        .flatMap((verb) => resources.split(" ").map((one) => ({ verbs: [verb], groups: [group], resources: [one] })));
      for (const rule of rules) {
        const granted = [permissionsOf(rule, "cluster"), permissionsOf(rule, "namespace")];
        assert.deepEqual(granted, [[permission], inNamespaces.includes(way) ? [permission] : []], JSON.stringify(rule));
      }
    }
  });

  it("come with the roles that the API server makes", () => {
    const of = (role: string) => builtInRoles[role]?.flatMap((rule) => permissionsOf(rule, "cluster"));
    const ofEdit = ["read Secrets", "write Secrets", "write workloads", "exec into pods", "impersonate"];
    const workloads = ["write workloads", "write workloads"];
    assert.deepEqual(of("edit"), [...ofEdit, ...workloads]);
    assert.deepEqual(of("admin"), [...ofEdit, ...workloads, "write RBAC"]);
    assert.deepEqual(["cluster-admin", "view", "system:auth-delegator"].map(of), [["everything"], [], []]);
  });
});
