good:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: web }
    spec: { template: { spec: { containers: [{ name: web, image: "nginx:1.29.3" }] } } }
bad:
  - set: { /0/spec/template/spec/containers/0/image: "registry.example.org/tools/nginx:1.29.3" }
    says: "Deployment web/web: image registry.example.org/tools/nginx comes from registry.example.org/tools, and images may come from docker.io, ghcr.io, quay.io, registry.k8s.io"
  - set: { /0/spec/template/spec/containers/0/image: "docker.io.example.org/nginx:1.29.3" }
    says: "Deployment web/web: image docker.io.example.org/nginx comes from docker.io.example.org, and images may come from docker.io, ghcr.io, quay.io, registry.k8s.io"
fine:
  - set: { /0/spec/template/spec/containers/0/image: "ghcr.io/example/nginx:1.29.3" }
edges:
  not-seen:
    a repository whose registry the chart fills in: { /0/spec: { image: { repository: example/shop, tag: 1.2.3 } } }
    a tag alone: { /0/spec: { operator: { tag: 1.2.3 } } }
    a repository that begins like a registry: { /0/spec: { image: { repository: dashboard/web, tag: 1.2.3 } } }
  fail:
    a repository with its registry: { /0/spec: { image: { registry: example.org, repository: shop, tag: 1.2.3 } } }
  not-applicable:
    no image: { /0/spec: { replicas: 1 }, /0/metadata/annotations: { image: example.org/shop } }
    a ConfigMap: { /0/kind: ConfigMap }
  unknown:
    commands and arguments that are not known:
      {
        /0/spec/template/spec/containers/0/command: [(unknown)],
        /0/spec/template/spec/containers/0/args: (unknown),
        /0/spec/template/spec/initContainers: (unknown),
      }
