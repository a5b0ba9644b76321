with: [release]
good:
  - type: command:remote:Command
    name: k3s
    props:
      connection: { host: 10.0.20.10 }
      create: "curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.34.3+k3s1 sh -"
  - apiVersion: upgrade.cattle.io/v1
    kind: Plan
    metadata: { name: server-plan, namespace: system-upgrade }
    spec: { version: v1.34.3+k3s1 }
bad:
  - set: { /0/version: ^1.4.0 }
    says: 'Release shop says the version "^1.4.0": each run may bring another one'
  - set: { /0/version: null }
    says: "Release shop says no version: each run may bring another one"
  - set: { /1/create: "curl -sfL https://get.k3s.io | sh -" }
    says: "k3s says no version: each run may bring another one"
  - set: { /2/spec/version: null }
    says: "Plan system-upgrade/server-plan says no version: each run may bring another one"
fine:
  - set: { /0/chart: ./charts/shop, /0/version: null }
    because: it is a file of the program itself
edges:
  pass:
    a version with long numbers and a suffix: { /0/version: v10.20.30-rc.1+build }
    a chart by an absolute path: { /0/chart: /charts/shop, /0/version: null }
    an archive: { /0/chart: shop-1.4.0.tgz, /0/version: null }
    something without a version: { /+: { apiVersion: v1, kind: ConfigMap } }
  fail:
    a range after a version: { /0/version: 1.4.0 - 1.5.0 }
    an empty version: { /2/spec/version: "" }
    an archive at a URL: { /0/chart: "https://example.org/shop.tgz", /0/version: null }
    an archive over plain HTTP: { /0/chart: "http://example.org/shop.tgz", /0/version: null }
    a chart of a repository: { /0/chart: example/shop.tgz-tools, /0/version: null }
  unknown:
    a chart's version that is not known: { /0/version: (unknown) }
