good:
  - type: isthmus:k3s:Cluster
    name: site-a-k3s
    props: { name: site-a, settings: { version: v1.34.3+k3s1 } }
  - apiVersion: upgrade.cattle.io/v1
    kind: Plan
    metadata: { name: servers, namespace: system-upgrade }
    spec:
      version: v1.35.4+k3s1
      nodeSelector:
        { matchExpressions: [{ key: node-role.kubernetes.io/control-plane, operator: In, values: ["true"] }] }
  - apiVersion: upgrade.cattle.io/v1
    kind: Plan
    metadata: { name: agents, namespace: system-upgrade }
    spec:
      version: v1.34.3+k3s1
      nodeSelector: { matchExpressions: [{ key: node-role.kubernetes.io/control-plane, operator: DoesNotExist }] }
  - type: command:remote:Command
    name: k3s-on-pi-4
    props:
      { create: "curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.33.6+k3s1 K3S_URL=https://10.0.20.5:6443 sh -" }
bad:
  - set: { /1/spec/version: v1.36.1+k3s1 }
    says: "Plan system-upgrade/servers brings v1.36.1+k3s1 to servers, and others run 1.34"
  - set: { /2/spec/version: v1.35.4+k3s1 }
    says: "Plan system-upgrade/agents brings v1.35.4+k3s1 to agents, and a server runs 1.34: it may not know what they ask"
  - set:
      {
        /3/create: "curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.31.9+k3s1 K3S_URL=https://10.0.20.5:6443 sh -",
      }
    says: "k3s-on-pi-4 brings v1.31.9+k3s1 to agents, and servers run 1.35: they no longer talk to those"
fine:
  - set: { /2/spec/version: v1.32.9+k3s1 }
    because: agents may be three minor versions older than servers
edges:
  not-applicable:
    no servers: { /1: null, /0: null }
  pass:
    a plan without a version: { /2/spec/version: null }
    a plan for servers by the presence of the label:
      {
        /1/spec/nodeSelector/matchExpressions:
          [{ key: disk, operator: In }, { key: node-role.kubernetes.io/control-plane, operator: Exists }],
      }
    a command that installs something else:
      { /3/create: "curl -sfL https://example.org | INSTALL_K3S_VERSION=v1.20.1+k3s1 sh -" }
    a plan of something else:
      {
        /+: { apiVersion: example.org/v1, kind: Plan, spec: { version: v1.20.1 } },
        /2/kind: Other,
        /2/spec/version: v1.20.1,
      }
    a version of something else: { /2/spec/version: v21.20.1 }
  fail:
    a plan for nodes with another label:
      { /1/spec/nodeSelector/matchExpressions: [{ key: disk, operator: In }, { operator: In }] }
    a server that a command installs:
      { /3/create: "curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION='v1.32.6+k3s1' sh -" }
    an agent by the variables of its command:
      {
        /3/create: ./install.sh,
        /3/environment: { INSTALL_K3S_VERSION: 1.36.1+k3s1, K3S_URL: "https://10.0.20.5:6443" },
      }
  unknown:
    an update that is not known: { /3/update: (unknown) }
