with: [service]
good:
  - apiVersion: v1
    kind: ServiceAccount
    metadata: { name: front, namespace: web }
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: { name: front, namespace: web }
    roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: front }
    subjects: [{ kind: ServiceAccount, name: front, namespace: web }]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: web }
    spec:
      template:
        spec:
          serviceAccountName: front
          containers: [{ name: front, image: "docker.io/library/nginx:1.29.3" }]
bad:
  - set: { /3/spec/template/spec/serviceAccountName: default }
    says: "Deployment web/web has the token of ServiceAccount web/default, which may do nothing: only whoever gets in has a use for it"
  - set: { /2/subjects/0/name: back }
    says: "Deployment web/web has the token of ServiceAccount web/front, which may do nothing: only whoever gets in has a use for it"
fine:
  - set: { /2/subjects: [], /1/automountServiceAccountToken: false }
    because: the account gives no pod a token
  - set: { /2/subjects: [], /3/spec/template/spec/automountServiceAccountToken: false }
    because: these pods take none
  - set: { /2/subjects: [], "/0/claims/0": { capability: secrets, ask: { path: shop, serviceAccount: front } } }
    because: it logs in to Vault with it
edges:
  pass:
    the former key for the account:
      { /3/spec/template/spec/serviceAccountName: null, /3/spec/template/spec/serviceAccount: front }
    a ClusterRoleBinding: { /2/kind: ClusterRoleBinding }
    the default account logs in to Vault:
      { /3/spec/template/spec/serviceAccountName: null, /0/claims/0: { capability: secrets, ask: {} } }
  fail:
    no account: { /3/spec/template/spec/serviceAccountName: null }
    a user of that name: { /2/subjects/0/kind: User }
  not-seen:
    an account of another namespace: { /1/metadata/namespace: other, /2/subjects: [] }
    an account of another name: { /1/metadata/name: other, /2/subjects: [] }
  unknown:
    a ClusterRoleBinding for somebody who is not known:
      {
        /2/subjects: [],
        /+: { apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, subjects: (unknown) },
      }
    a switch that is not known: { /3/spec/template/spec/automountServiceAccountToken: (unknown) }
