with: [release, deployment]
bad:
  - set: { /1/spec/template/spec/containers/0/image: "nginx:stable" }
    says: 'Deployment web/web: image nginx has the tag "stable": a restart may bring another version, on each node another one'
  - set: { /1/spec/template/spec/initContainers/0/image: wait }
    says: 'Deployment web/web: image wait has neither a tag nor a digest, which means "latest": a restart may bring another version, on each node another one'
  - set: { /1/spec/template/spec/containers/0/args: [--helper-image=busybox:1.37] }
    says: 'Deployment web/web: image busybox has the tag "1.37": a restart may bring another version, on each node another one'
  - set: { /0/values/image/tag: v3 }
    says: 'Release shop: image ghcr.io/example/shop has the tag "v3": a restart may bring another version, on each node another one'
  - set: { /0/values/images: ["quay.io/example/a:1.2.3", "quay.io/example/b:edge"] }
    says: 'Release shop: image quay.io/example/b has the tag "edge": a restart may bring another version, on each node another one'
fine:
  - set:
      {
        /1/spec/template/spec/containers/0/image: "nginx@sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
      }
    because: a digest is one image
  - set: { /0/values/image/tag: null }
    because: the chart has one, and that is not seen
edges:
  not-seen:
    PostgreSQL, whose whole version has two numbers:
      {
        /1/spec/template/spec/containers:
          [{ image: "postgres:18.4" }, { image: "ghcr.io/cloudnative-pg/postgresql:18.10-standard" }],
      }
  fail:
    what only looks like that:
      {
        /1/spec/template/spec/containers:
          [
            { image: "postgres:9.6" },
            { image: "postgres:18" },
            { image: "postgres:v18.4" },
            { image: "postgres-exporter:18.4" },
            { image: "notpostgres:18.4" },
          ],
      }
    a moving tag alone: { /0/values/operator: { tag: latest } }
  unknown:
    values that are not known: { /0/values: (unknown) }
    files of values: { /0/valueYamlFiles: [values.yaml], /0/version: null }
