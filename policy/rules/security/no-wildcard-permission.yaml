with: [service]
good:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: { name: shop }
    rules: [{ apiGroups: [apps], resources: [deployments], verbs: [get, list] }]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: { name: shop }
    roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: shop }
    subjects: [{ kind: ServiceAccount, name: front, namespace: web }]
bad:
  - set: { /1/rules/0/verbs: ["*"] }
    says: "ClusterRole shop allows every verb to web/front, also what comes later"
  - set: { /1/rules/0/resources: ["*"] }
    says: "ClusterRole shop allows every resource to web/front, also what comes later"
  - set: { /1/rules/0: { apiGroups: ["*"], resources: ["*"], verbs: ["*"] } }
    says: "ClusterRole shop allows everything to web/front, also what comes later"
  - set: { /2/roleRef/name: cluster-admin }
    says: "ClusterRoleBinding shop allows everything to web/front, also what comes later"
  - set: { /1/rules/0/verbs: ["*"], /2/subjects: [] }
    says: "ClusterRole shop allows every verb to whoever is bound to it, also what comes later"
fine:
  - set:
      /1/rules/0/verbs: ["*"]
      /0/privileges:
        permissions: [{ subject: front, in: cluster, may: ["* verbs"], why: it restarts what hangs }]
    because: its service says why
edges:
  fail:
    every verb and every resource, for two:
      { /1/rules/0: { apiGroups: [apps], resources: ["*"], verbs: ["*"] }, /2/subjects/1: { kind: User, name: anna } }
    a Role and its binding:
      {
        /1/kind: Role,
        /1/metadata/namespace: web,
        /1/rules/0/verbs: ["*"],
        /2/kind: RoleBinding,
        /2/metadata/namespace: web,
        /2/roleRef/kind: Role,
        /2/subjects/0/namespace: null,
      }
    a Role whose binding is in another namespace:
      {
        /1/kind: Role,
        /1/metadata/namespace: other,
        /1/rules/0/verbs: ["*"],
        /2/kind: RoleBinding,
        /2/metadata/namespace: web,
        /2/roleRef/kind: Role,
      }
    a RoleBinding to cluster-admin: { /2/kind: RoleBinding, /2/roleRef/name: cluster-admin }
    a role that adds itself to one of the API server:
      {
        /1/rules/0/verbs: ["*"],
        /1/metadata/labels:
          { rbac.authorization.k8s.io/aggregate-to-edit: "true", rbac.authorization.k8s.io/aggregate-to-view: "false" },
        /2: null,
      }
    a role beside bindings of others:
      {
        /1/rules/0/verbs: ["*"],
        /+:
          [
            {
              apiVersion: rbac.authorization.k8s.io/v1,
              kind: RoleBinding,
              metadata: { name: own, namespace: web },
              roleRef: { kind: ClusterRole, name: shop },
              subjects: [{ kind: User, name: anna }],
            },
            {
              apiVersion: rbac.authorization.k8s.io/v1,
              kind: ClusterRoleBinding,
              metadata: { name: admins },
              roleRef: { kind: ClusterRole, name: cluster-admin },
              subjects: [{ kind: User, name: ben }],
            },
          ],
      }
  not-seen:
    a role that nobody knows: { /2/roleRef/name: other }
    a RoleBinding to a Role of the name of a built-in one:
      { /2/kind: RoleBinding, /2/roleRef: { kind: Role, name: cluster-admin } }
  pass:
    a role of the API server without a star: { /2/roleRef/name: admin }
    the same, stated for that namespace:
      {
        /1/kind: Role,
        /1/metadata/namespace: web,
        /1/rules/0/verbs: ["*"],
        /2/kind: RoleBinding,
        /2/metadata/namespace: web,
        /2/roleRef/kind: Role,
        /0/privileges: { permissions: [{ subject: front, in: web, may: ["* verbs"], why: it restarts what hangs }] },
      }
