with: [service]
good:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: { name: shop }
    rules: [{ apiGroups: [""], resources: [configmaps], verbs: [get, list] }]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: { name: shop }
    roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: shop }
    subjects: [{ kind: ServiceAccount, name: front, namespace: web }]
bad:
  - set: { /1/rules/0/resources: [configmaps, secrets] }
    says: "ClusterRoleBinding shop lets web/front at the Secrets of every namespace, by ClusterRole shop"
  - set: { /2/roleRef/name: edit }
    says: "ClusterRoleBinding shop lets web/front at the Secrets of every namespace, by ClusterRole edit"
fine:
  - set:
      /1/rules/0/resources: [secrets]
      /0/privileges:
        permissions: [{ subject: front, in: cluster, may: [read Secrets], why: it copies them between namespaces }]
    because: its service says why
  - set: { /2/roleRef/name: view }
    because: it shows everything but Secrets
edges:
  fail:
    writing Secrets: { /1/rules/0: { apiGroups: [""], resources: [secrets], verbs: [create] } }
    everything, for a user and a group:
      { /2/roleRef/name: cluster-admin, /2/subjects: [{ kind: User, name: anna }, { kind: Group, name: admins }] }
    a role that takes up the rules of another:
      {
        /1/aggregationRule:
          {
            clusterRoleSelectors:
              [{ matchLabels: { other: x } }, { matchLabels: { example.org/aggregate-to-shop: "true" } }],
          },
        /+:
          {
            apiVersion: rbac.authorization.k8s.io/v1,
            kind: ClusterRole,
            metadata: { name: more, labels: { example.org/aggregate-to-shop: "true" } },
            rules: [{ apiGroups: [""], resources: [secrets], verbs: [get] }],
          },
      }
    its service states it for another account, a namespace, another right, or without a reason:
      {
        /1/rules/0/resources: [secrets],
        /0/privileges:
          {
            permissions:
              [
                { subject: back, in: cluster, may: [read Secrets], why: it copies them around },
                { subject: front, in: web, may: [read Secrets], why: it copies them around },
                { subject: front, in: cluster, may: [bind], why: it copies them around },
                { subject: front, in: cluster, may: [read Secrets], why: needed },
              ],
          },
      }
  pass:
    other rights that matter: { /1/rules/0: { apiGroups: [""], resources: [pods], verbs: [create] } }
    a role that is not taken up:
      {
        /1/aggregationRule: { clusterRoleSelectors: [{ matchLabels: { example.org/aggregate-to-shop: "true" } }] },
        /+:
          {
            apiVersion: rbac.authorization.k8s.io/v1,
            kind: ClusterRole,
            metadata: { name: more },
            rules: [{ apiGroups: [""], resources: [secrets], verbs: [get] }],
          },
      }
    its service states everything:
      {
        /1/rules/0/resources: [secrets],
        /0/privileges:
          { permissions: [{ subject: web/front, in: cluster, may: [everything], why: it installs whatever is asked }] },
      }
    its service states it for a group:
      {
        /1/rules/0/resources: [secrets],
        /2/subjects: [{ kind: Group, name: admins }],
        /0/privileges:
          { permissions: [{ subject: Group admins, in: cluster, may: [read Secrets], why: they repair what breaks }] },
      }
  not-seen:
    a role that nobody knows: { /2/roleRef/name: constructor }
    a Role of that name: { /1/kind: Role, /1/rules/0/resources: [secrets] }
