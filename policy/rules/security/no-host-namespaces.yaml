with: [service]
good:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: web }
    spec:
      template:
        metadata: { labels: { app: web } }
        spec:
          hostNetwork: false
          containers:
            - { name: front, image: "docker.io/library/nginx:1.29.3", ports: [{ containerPort: 8080 }] }
bad:
  - set: { /1/spec/template/spec/hostNetwork: true }
    says: "Deployment web/web is in its node's network: no NetworkPolicy holds it, and it reaches what listens on the node alone"
  - set: { /1/spec/template/spec/hostPID: true }
    says: "Deployment web/web sees all processes of its node, with their environment"
  - set: { /1/spec/template/spec/hostIPC: true }
    says: "Deployment web/web shares memory with the processes of its node"
  - set: { /1/spec/template/spec/containers/0/ports/0/hostPort: 80 }
    says: "Deployment web/web opens port 80 on its node, to whoever reaches the node"
edges:
  fail:
    a port of several digits, beside a folder:
      {
        /1/spec/template/spec/containers/0/ports/0/hostPort: 8443,
        /1/spec/template/spec/volumes: [{ name: a, hostPath: { path: /hostPort 1 } }],
      }
  unknown:
    the other namespaces that are not known: { /1/spec/template/spec/hostPID: (unknown) }
    shared memory that is not known: { /1/spec/template/spec/hostIPC: (unknown) }
