good:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: web }
    spec:
      template:
        metadata: { labels: { app: web } }
        spec:
          containers:
            - name: front
              image: docker.io/library/nginx:1.29.3
              resources: { requests: { memory: 64Mi, cpu: 50m }, limits: { memory: 128Mi } }
bad:
  - set: { /0/spec/template/spec/containers/0/resources/limits: null }
    says: "Deployment web/web: container front does not say what it needs of its node: limits.memory"
  - set: { /0/spec/template/spec/containers/0/resources: null }
    says: "Deployment web/web: container front does not say what it needs of its node: requests.memory, requests.cpu, limits.memory"
fine:
  - set: { /0/spec/template/spec/containers/0/resources: { limits: { memory: 128Mi, cpu: 1 } } }
    because: a limit is a request, too, where there is no other
edges:
  pass:
    an init container: { /0/spec/template/spec/initContainers: [{ name: wait, image: wait }] }
    a hook of Helm:
      { /0/spec/template/spec/containers/0/resources: null, /0/metadata/annotations: { helm.sh/hook: pre-install } }
    a LimitRange with defaults:
      {
        /0/spec/template/spec/containers/0/resources: null,
        /+:
          {
            apiVersion: v1,
            kind: LimitRange,
            metadata: { namespace: web },
            spec: { limits: [{ type: Container, default: { memory: 1Gi }, defaultRequest: { cpu: 10m } }] },
          },
      }
  fail:
    a LimitRange of another namespace:
      {
        /0/spec/template/spec/containers/0/resources: null,
        /+:
          {
            apiVersion: v1,
            kind: LimitRange,
            metadata: { namespace: other },
            spec: { limits: [{ type: Container, default: { memory: 1Gi, cpu: 1 } }] },
          },
      }
    a LimitRange for whole pods:
      {
        /0/spec/template/spec/containers/0/resources: null,
        /+:
          {
            apiVersion: v1,
            kind: LimitRange,
            metadata: { namespace: web },
            spec: { limits: [{ type: Pod, default: { memory: 1Gi, cpu: 1 } }] },
          },
      }
