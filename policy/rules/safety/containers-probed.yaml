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
              ports: [{ containerPort: 80 }]
              readinessProbe: { httpGet: { path: /, port: 80 } }
bad:
  - set: { /0/spec/template/spec/containers/0/readinessProbe: null }
    says: "Deployment web/web: container front counts as ready as soon as it is started: nothing asks whether it answers"
fine:
  - set: { /0/spec/template/spec/containers/0/readinessProbe: null, /0/spec/template/spec/containers/0/ports: [] }
    because: nobody connects to it
edges:
  pass:
    a liveness probe:
      { /0/spec/template/spec/containers/0/readinessProbe: null, /0/spec/template/spec/containers/0/livenessProbe: {} }
    a startup probe:
      { /0/spec/template/spec/containers/0/readinessProbe: null, /0/spec/template/spec/containers/0/startupProbe: {} }
    an init container:
      { /0/spec/template/spec/initContainers: [{ name: wait, image: wait, ports: [{ containerPort: 80 }] }] }
    a Job: { /0/spec/template/spec/containers/0/readinessProbe: null, /0/kind: Job }
    a CronJob: { /0/spec/template/spec/containers/0/readinessProbe: null, /0/kind: CronJob }
    a single Pod: { /0/spec/template/spec/containers/0/readinessProbe: null, /0/kind: Pod }
  fail:
    what a chart makes:
      {
        /0/spec/template/spec/containers/0/readinessProbe: null,
        /+: { type: "isthmus:core:Service", name: shop, props: {} },
        /0/$madeBy: 1,
      }
    a container without a name: { /0/spec/template/spec/containers/0: { image: nginx, ports: [{ containerPort: 80 }] } }
    pods in a list:
      { /0/spec: { runners: [{ containers: [{ name: sidecar }, { image: nginx, ports: [{ containerPort: 80 }] }] }] } }
  not-seen:
    pods that an operator makes: { /0/spec: { image: "nginx:1.29.3" } }
    a release whose objects nobody knows: { /+: { type: "kubernetes:helm.sh/v3:Release", name: shop, props: {} } }
  not-applicable:
    containers without images, which are a patch: { /0/spec/template/spec/containers/0/image: null }
    pods in a ConfigMap: { /0/spec/template/spec/containers/0/readinessProbe: null, /0/kind: ConfigMap }
    pods in a Secret: { /0/spec/template/spec/containers/0/readinessProbe: null, /0/kind: Secret }
    pods in a CustomResourceDefinition:
      { /0/spec/template/spec/containers/0/readinessProbe: null, /0/kind: CustomResourceDefinition }
    pods in a Namespace: { /0/spec/template/spec/containers/0/readinessProbe: null, /0/kind: Namespace }
