good:
  - type: pulumi:providers:kubernetes
    name: home
    props: { clusterIdentifier: home, version: 4.34.2 }
bad:
  - set: { /0/version: null }
    says: "the provider home takes whichever plugin kubernetes is installed"
edges:
  fail:
    an empty version: { /0/version: "" }
  not-applicable:
    what is no provider: { /+: { type: "random:index/randomId:RandomId", name: id, props: {} }, /0: null }
