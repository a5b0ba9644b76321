good:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: web }
    spec:
      template:
        spec:
          containers:
            - name: front
              image: docker.io/library/nginx:1.29.3
              securityContext: { readOnlyRootFilesystem: true }
bad:
  - set: { /0/spec/template/spec/containers/0/securityContext: null }
    says: "Deployment web/web: container front can write to its root file system: whoever gets in can change its programs"
  - set: { /0/spec/template/spec/containers/0/securityContext/readOnlyRootFilesystem: false }
    says: "Deployment web/web: container front can write to its root file system: whoever gets in can change its programs"
edges:
  pass:
    a privileged container, which another rule refuses:
      { /0/spec/template/spec/containers/0/securityContext: { privileged: true } }
