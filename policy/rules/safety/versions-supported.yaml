good:
  - type: isthmus:k3s:Cluster
    name: home-k3s
    props: { name: home, settings: { version: v9.99.1+k3s1 } }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: web }
    spec:
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: web, image: "traefik:v99.0.0" }] }
bad:
  - set: { /0/settings/version: v1.31.14+k3s1 }
    says: "home-k3s runs Kubernetes v1.31.14+k3s1, which has had no fixes since 2025-11-11"
  - set: { /1/spec/template/spec/containers/0/image: "docker.io/traefik:v3.7.11" }
    says: "Deployment web/web runs Traefik v3.7.11, which has CVE-2026-114639: a client may be given the login of another one; it is fixed in 2.11.58 and 3.7.14"
fine:
  - set: { /1/spec/template/spec/containers/0/image: "ghcr.io/example/traefik:v1.0.0" }
    because: that is another program
edges:
  fail:
    two containers with one old image, and one with another:
      {
        /1/spec/template/spec/containers:
          [{ image: "redis:7.0.1" }, { image: "redis:7.0.1" }, { image: "redis:7.2.1" }, { image: "mysql:7.0.1" }],
      }
    two programs of the same version:
      { /1/spec/template/spec/containers: [{ image: "traefik:7.0.1" }, { image: "redis:7.0.1" }] }
  pass:
    an old image in an annotation: { /1/metadata/annotations: { image: "redis:7.0.1" } }
    a cluster without a version: { /0/settings: {} }
    something that runs no image:
      { /+: { type: "random:index/randomId:RandomId", name: id, props: { image: "redis:7.0.1" } } }
  not-seen:
    a release whose objects nobody knows: { /+: { type: "kubernetes:helm.sh/v3:Release", name: shop, props: {} } }
