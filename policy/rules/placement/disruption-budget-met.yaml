good:
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: { name: web, namespace: web }
    spec: { minAvailable: 1, selector: { matchLabels: { app: web } } }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: web }
    spec:
      replicas: 2
      template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: "nginx:1.29.3" }] } }
bad:
  - set: { /0/spec/minAvailable: 3 }
    says: "PodDisruptionBudget web/web wants 3 pods to be available, and there are 2"
fine:
  - set: { /0/spec/minAvailable: 100% }
    because: that is all there are; nodes cannot be drained then, which is another matter
edges:
  pass:
    as many as there are: { /0/spec/minAvailable: 2 }
