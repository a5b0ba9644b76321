with: [service]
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
              securityContext: { capabilities: { drop: [ALL], add: [NET_BIND_SERVICE] } }
bad:
  - set: { /1/spec/template/spec/containers/0/securityContext/capabilities/add: [CHOWN, SYS_ADMIN] }
    says: "Deployment web/web: container front adds the capability SYS_ADMIN, by which it reaches beyond itself, to its node or its network"
  - set: { /1/spec/template/spec/containers/0/securityContext/capabilities/add/0: ALL }
    says: "Deployment web/web: container front adds the capability ALL, by which it reaches beyond itself, to its node or its network"
fine:
  - set: { /1/spec/template/spec/containers/0/securityContext/capabilities/add: [CHOWN, SETUID, SETGID] }
    because: every container has these anyway, unless it drops them
edges:
  pass:
    its service says why:
      {
        /1/$parent: 0,
        /1/spec/template/spec/containers/0/securityContext/capabilities/add: [NET_RAW],
        /0/privileges: { hostAccess: [{ pods: web, has: [capability NET_RAW], why: it answers for addresses }] },
      }
    all that the baseline allows:
      {
        /1/spec/template/spec/containers/0/securityContext/capabilities/add:
          [AUDIT_WRITE, DAC_OVERRIDE, FOWNER, FSETID, KILL, MKNOD, SETFCAP, SETPCAP, SYS_CHROOT],
      }
