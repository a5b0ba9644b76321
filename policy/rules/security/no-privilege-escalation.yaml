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
              securityContext: { allowPrivilegeEscalation: false }
bad:
  - set: { /0/spec/template/spec/containers/0/securityContext/allowPrivilegeEscalation: true }
    says: "Deployment web/web: container front lets its processes get more rights, by a setuid program of its image"
  - set: { /0/spec/template/spec/containers/0/securityContext: null }
    says: "Deployment web/web: container front lets its processes get more rights, by a setuid program of its image"
edges:
  pass:
    a privileged container, which another rule refuses:
      { /0/spec/template/spec/containers/0/securityContext: { privileged: true } }
