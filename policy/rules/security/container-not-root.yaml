good:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: web }
    spec:
      template:
        spec:
          securityContext: { runAsNonRoot: true }
          containers:
            - { name: front, image: "docker.io/library/nginx:1.29.3", securityContext: { runAsUser: 101 } }
            - { name: back, image: "docker.io/library/nginx:1.29.3" }
bad:
  - set: { /0/spec/template/spec/containers/0/securityContext/runAsUser: 0 }
    says: "Deployment web/web: container front runs as root: whoever breaks out of it is root on the node"
  - set: { /0/spec/template/spec/securityContext/runAsNonRoot: null }
    says: "Deployment web/web: container back runs as root if its image says so: whoever breaks out of it is root on the node"
  - set: { /0/spec/template/spec/containers/1/securityContext: { runAsNonRoot: false } }
    says: "Deployment web/web: container back runs as root if its image says so: whoever breaks out of it is root on the node"
fine:
  - set: { /0/spec/template/spec/securityContext: { runAsUser: 1000 } }
    because: that is not root either
  - set:
      /0/spec/template/spec/hostUsers: false
      /0/spec/template/spec/securityContext: null
    because: its root is nobody on the node
edges:
  pass:
    its service states that it is privileged:
      {
        /+:
          {
            type: "isthmus:core:Service",
            name: shop,
            props:
              { privileges: { hostAccess: [{ pods: web, has: [privileged], why: it mounts volumes for others }] } },
          },
        /0/$parent: 1,
        /0/spec/template/spec/containers/0/securityContext: { runAsUser: 0, privileged: true },
      }
    its service states what it adds:
      {
        /+:
          {
            type: "isthmus:core:Service",
            name: shop,
            props:
              { privileges: { hostAccess: [{ pods: web, has: [capability NET_RAW], why: it answers for addresses }] } },
          },
        /0/$parent: 1,
        /0/spec/template/spec/containers/0/securityContext: { runAsUser: 0, capabilities: { add: [NET_RAW] } },
      }
  fail:
    its service states only a part of what it adds:
      {
        /+:
          {
            type: "isthmus:core:Service",
            name: shop,
            props:
              { privileges: { hostAccess: [{ pods: web, has: [capability NET_RAW], why: it answers for addresses }] } },
          },
        /0/$parent: 1,
        /0/spec/template/spec/containers/0/securityContext:
          { runAsUser: 0, capabilities: { add: [NET_RAW, SYS_ADMIN] } },
      }
    its service states a port, which needs no root:
      {
        /+:
          {
            type: "isthmus:core:Service",
            name: shop,
            props: { privileges: { hostAccess: [{ pods: web, has: [hostPort 80], why: it answers for addresses }] } },
          },
        /0/$parent: 1,
        /0/spec/template/spec/containers/0/securityContext: { runAsUser: 0 },
        /0/spec/template/spec/containers/0/ports: [{ hostPort: 80 }],
      }
