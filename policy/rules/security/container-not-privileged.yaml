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
              securityContext: { privileged: false }
bad:
  - set: { /1/spec/template/spec/containers/0/securityContext/privileged: true }
    says: "Deployment web/web: container front is privileged: it can do on its node whatever root can"
fine:
  - set: { /1/spec/template/spec/containers/0/securityContext: null }
    because: it is not, by default
edges:
  pass:
    its service says why, by the name of the object:
      {
        /1/$parent: 0,
        /1/spec/template/spec/containers/0/securityContext/privileged: true,
        /0/privileges: { hostAccess: [{ pods: web, has: [privileged], why: it mounts volumes for others }] },
      }
    its service says why, by the name of the workload:
      {
        /1/$parent: 0,
        /1/spec/template/spec/containers/0/securityContext/privileged: true,
        /1/spec/template/metadata/labels/app: front,
        /0/privileges: { hostAccess: [{ pods: front, has: [privileged], why: it mounts volumes for others }] },
      }
  fail:
    its service speaks of other pods:
      {
        /1/$parent: 0,
        /1/spec/template/spec/containers/0/securityContext/privileged: true,
        /0/footprint/workloads/0/selector: {},
        /0/footprint/workloads/1/selector: { app: web, tier: db },
        /0/privileges:
          {
            hostAccess:
              [
                { pods: front, has: [privileged], why: it mounts volumes for others },
                { pods: orders, has: [privileged], why: it mounts volumes for others },
              ],
          },
      }
    its service gives no reason:
      {
        /1/$parent: 0,
        /1/spec/template/spec/containers/0/securityContext/privileged: true,
        /0/privileges: { hostAccess: [{ pods: web, has: [privileged], why: needed }] },
      }
    an init container, and not the other one:
      {
        /1/spec/template/spec/initContainers:
          [{ name: prepare, image: prepare, securityContext: { privileged: true } }],
      }
    an ephemeral container:
      {
        /1/spec/template/spec/ephemeralContainers:
          [{ name: debug, image: debug, securityContext: { privileged: true } }],
      }
