with: [service]
good:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: web, annotations: { example.org/client-secret: shop-login } }
    spec:
      template:
        metadata:
          {
            labels: { app: web },
            annotations: { checksum/config: e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855 },
          }
        spec:
          containers: [{ name: front, image: docker.io/library/nginx:1.29.3 }]
bad:
  - set: { /1/metadata/annotations/example.org~1password: hunter2 }
    says: "Deployment web/web: metadata.annotations.example.org/password holds a secret as plain text"
  - set: { /1/spec/template/metadata/annotations/example.org~1config: x7Hq2mZ9rT4xW8kLp3vB }
    says: "Deployment web/web: spec.template.metadata.annotations.example.org/config holds a text that was drawn by lot, as secrets are"
edges:
  fail:
    pods deep in an object:
      { /1/spec: { spec: { metadata: { annotations: { password: hunter2 } }, spec: { containers: [{ image: a }] } } } }
